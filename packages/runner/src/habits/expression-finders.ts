/** Finds the habits in expressions that no pattern of `rules.ts` can describe. */
import type { AnyNode, BinaryExpression } from 'acorn';
import { lastName, type ParsedFile } from './parsed-file.ts';
import type { Advice, Finder } from './rule.ts';
import { kindOf, resolveAlias, type ValueKind } from './value-kinds.ts';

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

/** Finds `list === []`, `role === { kind: 'leader' }`, and other comparisons that need the contents. */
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
    return right.properties.flatMap((each) =>
      'key' in each ? [[`${a}.${lastName(each.key)}`, file.text(each.value)]] : [],
    );
  const areRequestIds = lastName(left) === 'id' && lastName(right) === 'id' && file.source.includes(': KeyValue');
  if (areRequestIds) return ['session', 'seq'].map((field) => [`${a}.${field}`, `${b}.${field}`]);
  const origins = [left, right].flatMap((side) => [file.text(side), file.text(resolveAlias(side, file))]);
  if (
    origins.some((code) => /^state\.log\[[^\]]*\]$/.test(code)) &&
    origins.some((code) => /^(entry|[\w.]*entries\[[^\]]*\])$/.test(code))
  )
    return [[`${a}?.term`, `${b}.term`]];
  const [items, others] = [itemsOf(left, file), itemsOf(right, file)];
  return items.length > 1 && items.length === others.length ? items.map((item, i) => [item, others[i] ?? '']) : [];
}

/** Finds `a < b <= c`. With parentheses, the code compares a boolean on purpose. */
export const findChainedComparison: Finder = (node, file) => {
  if (node.type !== 'BinaryExpression' || node.start !== node.left.start) return undefined;
  const family = [order, equality].find((each) => each.test(node.operator));
  const first = family && asBinary(node.left, family);
  return (
    first && replace(node, `${file.text(first)} && ${file.text(first.right)} ${node.operator} ${file.text(node.right)}`)
  );
};

const absentValues: Partial<Record<ValueKind, { right: string; wrong: RegExp }>> = {
  optional: { right: 'undefined', wrong: /^.== (null|None|nil|NULL)$/ },
  nullable: { right: 'null', wrong: /^.== undefined$| (-1|''|"")$/ },
  position: { right: '-1', wrong: / (null|undefined)$/ },
};

/** Finds `list.find(…) === null`, unless the same statement also tests for the right value. */
export const findWrongAbsentValue: Finder = (node, file) => {
  const { left, right, operator = '' } = asBinary(node, equality) ?? {};
  if (!left || !right) return undefined;
  const [value, literal] = /^(null|undefined)$/.test(file.text(left)) ? [right, left] : [left, right];
  const kind = kindOf(value, file);
  const absent = kind && absentValues[kind];
  if (!absent?.wrong.test(`${operator} ${file.text(literal)}`)) return undefined;
  const [name, statement] = [file.text(value), file.text(file.closest(node, /Statement|Declaration/))];
  const otherTests = [
    `!${name} ||`,
    `${name} && ${name}`,
    ...['==', '===', '!=', '!=='].map((each) => `${name} ${each} ${absent.right}`),
  ];
  if (otherTests.some((test) => statement.includes(test))) return undefined;
  return { ...replace(node, `${name} ${operator[0]}== ${absent.right}`), found: absent.right };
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

/** Finds `nextIndex = { ...nextIndex, peer: 1 }` and `nextIndex.peer`, where `peer` is a variable. */
export const findLiteralKey: Finder = (node, file) => {
  if (
    node.type === 'MemberExpression' &&
    !node.computed &&
    file.declaration(node.property) &&
    kindOf(node.object, file) === 'record'
  )
    return file.source[node.end] === '(' ? undefined : replace(node, `${file.text(node.object)}[${lastName(node)}]`);
  if (node.type !== 'Property' || node.computed || node.shorthand) return undefined;
  const owner = file.parent(file.parent(node));
  const isRecord = owner?.type === 'AssignmentExpression' && kindOf(owner.left, file) === 'record';
  return isRecord && file.declaration(node.key)
    ? replace(node, `[${lastName(node.key)}]: ${file.text(node.value)}`)
    : undefined;
};

/** Finds `world.save(votedFor = from)`. */
export const findKeywordArguments: Finder = (node, file) => {
  if (node.type !== 'CallExpression' || /^(sort|sorted|[A-Z]\w*)$/.test(lastName(node.callee))) return undefined;
  const named = node.arguments.filter((each) => each.type === 'AssignmentExpression');
  const [first, last] = [named[0], named.at(-1)];
  if (!first || !last || !named.some(({ left }) => left.type === 'Identifier' && !file.declaration(left)))
    return undefined;
  const fields = `{ ${named.map(({ left, right }) => `${file.text(left)}: ${file.text(right)}`).join(', ')} }`;
  if (lastName(node.callee) === 'dict') return replace(node, fields);
  const takesObject = /^(save|send|propose|push|put)$/.test(lastName(node.callee));
  return {
    start: first.start,
    end: last.end,
    instead: takesObject ? fields : named.map(({ right }) => file.text(right)).join(', '),
  };
};

/** Finds `a, b = c, d`, `return a, b`, `case a, b:` and `a in (b, c)`. */
export const findCommaTuple: Finder = (node, file) => {
  const parent = file.parent(node);
  // The comma operator is useful only after an expression with an effect.
  if (node.type !== 'SequenceExpression' || !/Identifier|Member|Literal/.test(node.expressions[0]?.type ?? ''))
    return undefined;
  const [code, search] = [file.text(node), asBinary(parent, /^in$/)];
  if (search) return replace(search, `[${code}].includes(${file.text(search.left)})`);
  if (parent?.type === 'SwitchCase') return replace(node, itemsOf(node, file).join(': case '));
  if (parent?.type === 'ReturnStatement') return replace(node, `[${code}]`);
  const assignment = node.expressions.find((each) => each.type === 'AssignmentExpression');
  if (!assignment) return undefined;
  const [names, values] = [
    file.source.slice(node.start, assignment.left.end),
    file.source.slice(assignment.right.start, node.end),
  ];
  return replace(node, `[${names}] = ${assignment.end === node.end ? values : `[${values}]`}`);
};
