/** Finds the habits in expressions that no pattern of `rules.ts` can describe. */
import type { AnyNode, BinaryExpression } from 'acorn';
import { hasKind, resolveAlias } from './aliases.ts';
import { isPosition, rejected } from './conditions.ts';
import { contains, lastName, type ParsedFile } from './parsed-file.ts';
import type { Advice, Finder } from './rule.ts';

const order = /^[<>]=?$/;
const equality = /^[!=]==?$/;

const asBinary = (node: AnyNode | undefined, operator: RegExp): BinaryExpression | undefined =>
  node?.type === 'BinaryExpression' && operator.test(node.operator) ? node : undefined;

const replace = ({ start, end }: AnyNode, instead: string): Advice => ({ start, end, instead });

/** Replaces a comparison by one with `&&` or `||`, which bind less strongly. */
const replaceByLogic = (node: AnyNode, instead: string, file: ParsedFile): Advice =>
  replace(node, file.parent(node)?.type === 'LogicalExpression' ? `(${instead})` : instead);

/** Returns the items of `[a, b]` or `(a, b)`. */
function itemsOf(node: AnyNode, file: ParsedFile): string[] {
  const tuple = node.type === 'Identifier' ? resolveAlias(node, file) : node;
  if (tuple.type === 'SequenceExpression') return tuple.expressions.map((each) => file.text(each));
  return tuple.type === 'ArrayExpression' ? tuple.elements.map((each) => file.text(each ?? undefined)) : [];
}

/** Finds `[a, b] > [c, d]`. */
export const findOrderedTuples: Finder = (node, file) => {
  const { left, right, operator = '' } = asBinary(node, order) ?? {};
  if (!left || !right) return undefined;
  const [[a, b, third], [c, d]] = [itemsOf(left, file), itemsOf(right, file)];
  if (!b || !d || third) return undefined;
  return replaceByLogic(node, `${a} ${operator[0]} ${c} || (${a} === ${c} && ${b} ${operator} ${d})`, file);
};

/** Finds `a in (b, c)`, with any number of items. */
export const findSearchInTuple: Finder = (node, file) => {
  const { left, right } = asBinary(node, /^in$/) ?? {};
  if (right?.type !== 'SequenceExpression') return undefined;
  const hasEffect = right.expressions.some(({ type }) => /Call|Assignment|Update/.test(type));
  if (hasEffect && !rejected(node, file)) return undefined;
  const [, negation, item] = /^(!?)(.*)/s.exec(file.text(left)) ?? [];
  return replace(node, `${negation}[${itemsOf(right, file).join(', ')}].includes(${item})`);
};

/** Finds `list === []` and `role === { kind: 'leader' }`. Without a literal, the code can compare identities on purpose. */
export const findComparedObjects: Finder = (node, file) => {
  const comparison = asBinary(node, equality);
  const pairs = comparison ? contentsOf(comparison, file) : [];
  const [operator, joint] = comparison?.operator.startsWith('!') ? [' !== ', ' || '] : [' === ', ' && '];
  return pairs.length > 0
    ? replaceByLogic(node, pairs.map((pair) => pair.join(operator)).join(joint), file)
    : undefined;
};

function contentsOf({ left, right }: BinaryExpression, file: ParsedFile): string[][] {
  const [a, b] = [file.text(left), file.text(right)];
  if (b === '[]') return [[`${a}.length`, '0']];
  if (b === '{}') return [[`Object.keys(${a}).length`, '0']];
  if (right.type === 'ObjectExpression')
    return right.properties.map((each) => ('key' in each ? [`${a}.${lastName(each.key)}`, file.text(each.value)] : []));
  if (right.type === 'Identifier' && left.type === 'Identifier') return [];
  const [items, others] = [itemsOf(left, file), itemsOf(right, file)];
  return items.length > 1 && items.length === others.length ? items.map((item, i) => [item, others[i] ?? '']) : [];
}

/** Finds `a < b <= c`. With parentheses, the code compares a boolean on purpose. */
export const findChainedComparison: Finder = (node, file) => {
  if (node.type !== 'BinaryExpression' || node.start !== node.left.start) return undefined;
  const first = order.test(node.operator) ? asBinary(node.left, order) : undefined;
  return (
    first && replace(node, `${file.text(first)} && ${file.text(first.right)} ${node.operator} ${file.text(node.right)}`)
  );
};

/** Finds `list.find(…) === null`, unless the same function also tests for the right value. */
export const findWrongAbsentValue: Finder = (node, file) => {
  const { left, right, operator = '' } = asBinary(node, equality) ?? {};
  const [value, literal] = file.text(left) === 'null' ? [right, left] : [left, right];
  if (!value || !/^(null|None|undefined)$/.test(file.text(literal))) return undefined;
  const isUndefined = file.text(literal) === 'undefined';
  const isWrong =
    (operator.length === 3 || file.text(literal) === 'None') &&
    hasKind(value, isUndefined ? 'nullable' : 'optional', file);
  const found = isPosition(value, file) ? '-1' : isWrong && (isUndefined ? 'null' : 'undefined');
  const [name, code] = [file.text(value), file.text(file.closest(node, /Function|Program/))];
  const otherTests = [`!${name} ||`, `${name} && ${name}`, `${name} === ${found}`, `${name} !== ${found}`];
  if (!found || otherTests.some((test) => code.includes(test))) return undefined;
  return { ...replace(node, `${name} ${operator[0]}== ${found}`), found };
};

/** Finds `value !== null` before a use that the compiler rejects, because the value can also be undefined. */
export const findIncompleteNullTest: Finder = (node, file) => {
  const { left, right, operator = '' } = asBinary(node, /^[!=]==$/) ?? {};
  const name = file.text(left);
  const isRejected = file.errors.some(({ start }) => start > node.end && file.source.startsWith(name, start));
  if (file.text(right) !== 'null' || !isRejected) return undefined;
  return { ...replace(node, `${name} ${operator[0]}= null`), found: 'undefined' };
};

/** Finds `votes >= nodes / 2 + 1` and `list[nodes / 2]`. */
export const findUnroundedDivision: Finder = (node, file) => {
  const division =
    node.type === 'MemberExpression' && node.computed
      ? divisionIn(node.property, file)
      : divisionInMajority(node, file);
  // Code that checks the remainder divides only even numbers.
  return division && !file.source.includes('% 2') ? replace(division, `Math.floor(${file.text(division)})`) : undefined;
};

function divisionIn(node: AnyNode, file: ParsedFile): BinaryExpression | undefined {
  const sum = asBinary(resolveAlias(node, file), /^[-+]$/);
  const divisions = (sum ? [sum.left, sum.right] : [node]).map((term) => asBinary(resolveAlias(term, file), /^\/$/));
  return divisions.find((each) => file.text(each?.right) === '2');
}

/** `votes > nodes / 2` and `votes >= peers.length / 2 + 1` are correct without rounding. */
function divisionInMajority(node: AnyNode, file: ParsedFile): BinaryExpression | undefined {
  const limit = asBinary(node, /^(>=|<|[!=]==?)$/)?.right ?? asBinary(node, /^(<=|>)$/)?.left;
  if (!limit || !/^1 ?\+|\+ ?1$/.test(file.text(resolveAlias(limit, file)))) return undefined;
  const division = divisionIn(limit, file);
  const countsAllNodes =
    division && /length ?\+ ?1$|^1 ?\+.*length$/.test(file.text(resolveAlias(division.left, file)));
  return countsAllNodes ? division : undefined;
}

/** Finds `list.sort((item) => item.size)`, also with `key=`. Any other body can be a comparator. */
export const findSortKey: Finder = (node, file) => {
  const [argument] =
    node.type === 'CallExpression' && /^(sort|toSorted)$/.test(lastName(node.callee)) ? node.arguments : [];
  const callback = argument?.type === 'AssignmentExpression' ? argument.right : argument;
  if (!argument || callback?.type !== 'ArrowFunctionExpression' || callback.params.length !== 1) return undefined;
  const [item, body] = [lastName(callback.params[0]), file.text(callback.body)];
  const [, minus, field] = new RegExp(String.raw`^(-?)${item}((?:\.\w+|\[\d+\])*)$`).exec(body) ?? [];
  const [first, second] = minus ? 'ba' : 'ab';
  return item && field !== undefined ? replace(argument, `(a, b) => ${first}${field} - ${second}${field}`) : undefined;
};

/** Finds a field of `state` that stands alone, or after `self.` or `this.`. */
export const findFieldWithoutState: Finder = (node, file) => {
  const isOwnField = node.type === 'MemberExpression' && /^(self|this)\.\w+$/.test(file.text(node));
  if (!(isOwnField || (node.type === 'Identifier' && !file.declaration(node))) || !rejected(node, file))
    return undefined;
  const [field, parent] = [`state.${lastName(node)}`, file.parent(node)];
  const key = parent?.type === 'Property' && parent.shorthand ? `${lastName(node)}: ` : '';
  return file.ask(node, field) && replace(node, key + field);
};

/** Finds `cell.read() + 1`. */
export const findPromiseAsValue: Finder = (node, file) => {
  const parent = file.parent(node);
  if (node.type !== 'CallExpression' || !/Binary|Unary|Member/.test(parent?.type ?? '') || !rejected(parent, file))
    return undefined;
  const code = `await ${file.text(node)}`;
  return hasKind(node, 'promise', file)
    ? replace(node, parent?.type === 'MemberExpression' ? `(${code})` : code)
    : undefined;
};

/** The codes of a value whose type does not fit its variable, its parameter, or any overload. */
const mismatchCodes = [2322, 2345, 2769];

/** Finds `promise.then(work())`. A method is left out, because it would lose its `this`. */
export const findResultAsFunction: Finder = (node, file) => {
  const call = node.type === 'AwaitExpression' ? node.argument : node;
  if (call.type !== 'CallExpression' || call.callee.type !== 'Identifier' || call.arguments.length > 0)
    return undefined;
  const place = file.parent(node);
  if (!file.errors.some((error) => mismatchCodes.includes(error.code) && contains(place, error))) return undefined;
  // A call that returns a function is intended, even if its result needs an `await` or does not fit.
  const { name } = call.callee;
  const kinds = file.ask(node, `null! as Awaited<ReturnType<typeof ${name}>>`);
  return kinds && !kinds.includes('function') ? replace(node, name) : undefined;
};
