/** Finds the habits in statements and blocks that no pattern of `rules.ts` can describe. */
import type { AnyNode } from 'acorn';
import { hasKind } from './aliases.ts';
import { callsProvidedMethod, isChainCallback, isResultUsed, needsResult, rejected } from './conditions.ts';
import { contains, lastName, type ParsedFile } from './parsed-file.ts';
import type { Finder } from './rule.ts';

/** Finds `list.filter(…);`. A callback with a block can be a loop in disguise. */
export const findUnusedCopy: Finder = (node, file) => {
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') return undefined;
  const isCopy = /^(filter|concat|slice|toSorted|toReversed|toSpliced)$/.test(lastName(node.callee));
  const statement = file.parent(node);
  if (!isCopy || statement?.type !== 'ExpressionStatement' || /\.(send|push)\(/.test(file.text(node))) return undefined;
  const list = node.callee.object;
  const declared = file.declaration(list);
  const owner = declared && file.closest(declared, /Declarator|Function/);
  const value = owner?.type === 'VariableDeclarator' ? owner.init : undefined;
  // An assignment to an alias would not change the field behind it.
  const field = value && file.parent(declared)?.type === 'ObjectPattern' ? `${file.text(value)}.${lastName(list)}` : '';
  const target = field || file.text(value?.type === 'MemberExpression' ? value : list);
  // An alias that later lines use also needs the new array.
  const name = file.text(list);
  const isUsedLater = file.references(list).some(({ start }) => start > node.end);
  const targets = target !== name && isUsedLater ? [name, target] : [target];
  const declaration = targets.includes(name) ? file.parent(owner) : undefined;
  const constant = declaration && file.text(declaration).startsWith('const ') && { ...declaration, name };
  const instead = [...targets, file.text(node)].join(' = ');
  return { start: node.start, end: node.end, found: lastName(node.callee), instead, ...(constant && { constant }) };
};

/** Finds `list.filter((item) => { item > 0 })`, and other functions without `return` whose caller needs a result. */
export const findMissingReturn: Finder = (node, file) => {
  if (!('params' in node) || node.body.type !== 'BlockStatement') return undefined;
  const last = node.body.body.at(-1);
  if (last?.type !== 'ExpressionStatement' || /Assignment|Update/.test(last.expression.type)) return undefined;
  // A call can also be an effect, so it counts only as the whole body of a callback.
  const isSlip = /Call|Await/.test(last.expression.type)
    ? node.body.body.length === 1 && file.parent(node)?.type === 'CallExpression' && isResultUsed(node, file)
    : needsResult(node, file);
  return isSlip ? { start: last.start, end: last.end, instead: `return ${file.text(last.expression)};` } : undefined;
};

/** Finds `.then(() => { store.batch(…); })`. A chain waits only for a promise that its callback returns. */
export const findPromiseDroppedInChain: Finder = (node, file) => {
  if (node.type !== 'ExpressionStatement' || !callsProvidedMethod(node.expression, file)) return undefined;
  const owner = file.closest(node, /Function/);
  if (!owner || ('async' in owner && owner.async) || !isChainCallback(owner, file)) return undefined;
  if (!hasKind(node.expression, 'promise', file)) return undefined;
  const [{ start, end }, call] = [node, file.text(node.expression)];
  if (endsFunction(node, file)) return { start, end, instead: `return ${call};` };
  // A `return` here would skip the later statements. One of them may already return a promise that includes this work.
  const returnsLater = /\breturn \w/.test(file.source.slice(end, owner.end));
  return returnsLater ? undefined : { start, end, instead: `const done = ${call}; … return done;`, isSketch: true };
};

function endsFunction(node: AnyNode, file: ParsedFile): boolean {
  const parent = file.parent(node);
  if (parent?.type === 'BlockStatement') return parent.body.at(-1) === node && endsFunction(parent, file);
  return parent?.type === 'IfStatement' ? endsFunction(parent, file) : /Function/.test(parent?.type ?? '');
}

/** Finds `tasks.forEach(async …)` in an async function that waits in no other way. */
export const findAsyncForEach: Finder = (node, file) => {
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression' || lastName(node.callee) !== 'forEach')
    return undefined;
  const [callback] = node.arguments;
  if (!callback || !('params' in callback) || !callback.async) return undefined;
  const owner = file.closest(node, /Function/);
  const otherCode = file.text(owner).replace(file.text(node), '');
  if (!owner || !('async' in owner && owner.async) || /\bawait\b|new Promise|\.promise\b/.test(otherCode))
    return undefined;
  const instead = `for (const ${file.text(callback.params[0])} of ${file.text(node.callee.object)}) { … }`;
  return { start: node.start, end: node.callee.end, instead, isSketch: true };
};

const columnOf = ({ loc }: AnyNode): number => loc?.start.column ?? 0;

/** Finds a second statement that is indented as if it belonged to an `if` or a loop. */
export const findMissingBraces: Finder = (node, file) => {
  const parent = file.parent(node);
  const inner = node.type === 'IfStatement' ? (node.alternate ?? node.consequent) : undefined;
  const body = /^(For|While)/.test(node.type) && 'body' in node ? (node.body as AnyNode) : inner;
  const next = parent?.type === 'BlockStatement' && parent.body.find(({ start }) => start >= node.end);
  if (!body || !next || /Block|Empty/.test(body.type)) return undefined;
  const found = /^\w+/.exec(file.text(node))?.[0] ?? '';
  return columnOf(next) === columnOf(body) && columnOf(next) > columnOf(node)
    ? { start: next.start, end: next.end, found, instead: `${found} (…) { … }`, isSketch: true }
    : undefined;
};

/** Finds a variable that is used after the block that declares it. */
export const findUseOutsideBlock: Finder = (node, file) => {
  const declared = findEndedDeclaration(node, file);
  return declared && !findIntendedLoop(node, declared, file)
    ? { start: node.start, end: node.end, instead: `let ${file.text(node)};`, isSketch: true }
    : undefined;
};

/** Finds a loop's variable that is used after the loop. With `let` before the loop, the statement would still run only once. */
export const findUseAfterLoop: Finder = (node, file) => {
  const declared = findEndedDeclaration(node, file);
  const loop = declared && findIntendedLoop(node, declared, file);
  const keyword = loop?.type === 'WhileStatement' ? 'while' : 'for';
  return loop && { start: node.start, end: node.end, instead: `${keyword} (…) { … }`, isSketch: true };
};

/** For a name that the compiler does not know, returns the nearest earlier declaration in a function around it. */
function findEndedDeclaration(node: AnyNode, file: ParsedFile): AnyNode | undefined {
  if (node.type !== 'Identifier' || !rejected(node, file) || file.declaration(node)) return undefined;
  const isInEarlierBlock = (name: AnyNode): boolean =>
    file.isDeclaration(name) && name.start < node.start && contains(file.closest(name, /Function|Program/), node);
  return file
    .occurrences(node)
    .filter(isInEarlierBlock)
    .sort((a, b) => b.start - a.start)[0];
}

/** Returns the loop in which a use belongs. A variable of the loop's body can be a result, so there the indentation decides. */
function findIntendedLoop(use: AnyNode, declared: AnyNode, file: ParsedFile): AnyNode | undefined {
  const loop = file.closest(declared, /^(For|While)/);
  if (!loop || isLoopVariable(declared, file)) return loop;
  const block = file.parent(loop);
  const statement = block?.type === 'BlockStatement' && block.body.find((each) => contains(each, use));
  if (!statement || statement.loc?.start.line === loop.loc?.end.line) return undefined;
  return columnOf(statement) > columnOf(loop) ? loop : undefined;
}

/** Returns whether a loop declares the name in its head. The counter of a search is left out, because it is the result. */
function isLoopVariable(name: AnyNode, file: ParsedFile): boolean {
  const loop = file.closest(name, /Statement/);
  if (loop?.type === 'ForStatement') return !/\bbreak\b|^[{}\s;]*$/.test(file.text(loop.body));
  return loop?.type === 'ForOfStatement' || loop?.type === 'ForInStatement';
}

/** Finds `a, b = x, y;` and `a, b = pair;`, with any number of targets. JavaScript assigns only to the last target. */
export const findTupleAssignment: Finder = (node, file) => {
  if (node.type !== 'ExpressionStatement' || node.expression.type !== 'SequenceExpression') return undefined;
  const items = node.expression.expressions;
  const position = items.findIndex(({ type }) => type !== 'Identifier' && type !== 'MemberExpression');
  const assignment = items[position];
  if (position < 1 || assignment?.type !== 'AssignmentExpression' || assignment.operator !== '=') return undefined;
  const { left, right } = assignment;
  const listOf = (nodes: AnyNode[]): string => `[${nodes.map((each) => file.text(each)).join(', ')}]`;
  const values = [right, ...items.slice(position + 1)];
  const value = values.length > 1 || right.type === 'SequenceExpression' ? listOf(values) : file.text(right);
  // After a line without a semicolon, a bracket would continue that line.
  const block = file.parent(node);
  const previous = block?.type === 'BlockStatement' ? block.body[block.body.indexOf(node) - 1] : undefined;
  const endsWithBlock = file.nodes.some(({ type, end }) => type === 'BlockStatement' && end === previous?.end);
  const prefix = !previous || endsWithBlock || file.text(previous).endsWith(';') ? '' : ';';
  return {
    start: node.start,
    end: node.end,
    instead: `${prefix}${listOf([...items.slice(0, position), left])} = ${value};`,
  };
};
