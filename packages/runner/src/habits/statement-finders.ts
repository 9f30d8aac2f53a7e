/** Finds the habits in statements and blocks that no pattern of `rules.ts` can describe. */
import type { AnyNode } from 'acorn';
import { methodOfCallback, predicateMethods } from './conditions.ts';
import { lastName, type ParsedFile } from './parsed-file.ts';
import type { Finder } from './rule.ts';

/** Finds `list.filter(…);`. A callback with a block can be a loop in disguise. */
export const findUnusedCopy: Finder = (node, file) => {
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') return undefined;
  const isCopy = /^(filter|concat|slice|toSorted|toReversed|toSpliced)$/.test(lastName(node.callee));
  const statement = file.parent(node);
  if (!isCopy || statement?.type !== 'ExpressionStatement' || /\.(send|push)\(/.test(file.text(node))) return undefined;
  const instead = `${file.text(node.callee.object)} = ${file.text(node)}`;
  return { start: node.start, end: node.end, found: lastName(node.callee), instead };
};

/** Finds `list.filter((item) => { item > 0 })`, and a helper that ends with an unused comparison. */
export const findCallbackWithoutResult: Finder = (node, file) => {
  if (!('params' in node) || node.body.type !== 'BlockStatement') return undefined;
  const last = node.body.body.at(-1);
  if (last?.type !== 'ExpressionStatement') return undefined;
  const [method, code] = [methodOfCallback(node, file), file.text(last.expression)];
  const isUsed = isResultUsed(node, file) && !/\breturn\b/.test(file.text(node));
  const isValue = !/Assignment|Update/.test(last.expression.type) && (!node.async || /^(await )?\w+\(\)$/.test(code));
  const needsResult = predicateMethods.test(method) || /^(map|reduce|sort|toSorted)$/.test(method);
  const dropsPromise = method === 'run' && !node.async && /incrementUnsafely\(/.test(code);
  const isSlip = (needsResult && isUsed && isValue) || dropsPromise || endsWithComparison(last.expression);
  return isSlip ? { start: last.start, end: last.end, instead: `return ${code};` } : undefined;
};

/** The statement `await Promise.all(call);` only waits. An async callback needs no result for that. */
function isResultUsed(callback: AnyNode, file: ParsedFile): boolean {
  const user = file.parent(file.parent(callback));
  const onlyWaits =
    /^await Promise\.all/.test(file.text(file.parent(user))) &&
    file.parent(file.parent(user))?.type === 'ExpressionStatement' &&
    file.text(callback).includes('await ');
  return user?.type !== 'ExpressionStatement' && !onlyWaits;
}

const endsWithComparison = (node: AnyNode): boolean =>
  node.type === 'LogicalExpression'
    ? endsWithComparison(node.right)
    : node.type === 'BinaryExpression' && /^[<>]=?$/.test(node.operator);

/** Finds `tasks.forEach(async …)` in a function that waits in no other way. */
export const findAsyncForEach: Finder = (node, file) => {
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression' || lastName(node.callee) !== 'forEach')
    return undefined;
  const [callback] = node.arguments;
  if (!callback || !('params' in callback) || !callback.async) return undefined;
  if (/new Promise|withResolvers|future/.test(file.text(file.closest(node, /^Property|FunctionDeclaration|Program/))))
    return undefined;
  const instead = `for (const ${file.text(callback.params[0])} of ${file.text(node.callee.object)}) { … }`;
  return { start: node.start, end: node.callee.end, instead };
};

/** Finds `return value` in the callback of `forEach`. */
export const findReturnInForEach: Finder = (node, file) => {
  if (node.type !== 'ReturnStatement' || !/Identifier|Literal|Member|Binary/.test(node.argument?.type ?? ''))
    return undefined;
  const callback = file.closest(node, /Function/);
  const isSlip = callback && methodOfCallback(callback, file) === 'forEach' && lastName(node.argument) !== 'undefined';
  return isSlip ? { start: node.start, end: node.end, instead: 'for (const item of list) { … }' } : undefined;
};

/** Finds `count: number = 1` and `() => { term: 1 }`, in which the name is only a label. */
export const findLabelAsDeclaration: Finder = (node, file) => {
  if (node.type !== 'LabeledStatement' || node.body.type !== 'ExpressionStatement') return undefined;
  const [{ expression }, block] = [node.body, file.parent(node)];
  if (expression.type === 'AssignmentExpression')
    return {
      start: node.start,
      end: expression.end,
      instead: `let ${node.label.name} = ${file.text(expression.right)}`,
    };
  const isResult = block && file.parent(block)?.type === 'ArrowFunctionExpression';
  return isResult
    ? { start: block.start, end: block.end, found: `=> ${file.text(block)}`, instead: `=> (${file.text(block)})` }
    : undefined;
};

function nextStatement(node: AnyNode, file: ParsedFile): AnyNode | undefined {
  const parent = file.parent(node);
  if (parent?.type === 'SwitchCase') return parent.consequent.find(({ start }) => start >= node.end);
  return parent?.type === 'BlockStatement' ? parent.body.find(({ start }) => start >= node.end) : undefined;
}

const columnOf = (node: AnyNode): number => node.loc?.start.column ?? 0;

/** Returns the statement with which an `if` or a loop ends. */
function lastBody(node: AnyNode): AnyNode | undefined {
  if (node.type === 'IfStatement')
    return node.alternate?.type === 'IfStatement' ? lastBody(node.alternate) : (node.alternate ?? node.consequent);
  return /^(For|While)/.test(node.type) && 'body' in node ? (node.body as AnyNode) : undefined;
}

/** Finds a second statement that only looks as if it belonged to an `if` or a loop. */
export const findMissingBraces: Finder = (node, file) => {
  const body = lastBody(node);
  const next = body && !/Block|Empty/.test(body.type) && nextStatement(node, file);
  if (!next) return undefined;
  const isIndented = columnOf(next) === columnOf(body) && columnOf(next) > columnOf(node);
  const returnsInLine =
    next.loc?.start.line === body.loc?.end.line && body.type === 'ExpressionStatement' && file.text(next) === 'return;';
  const found = /^\w+/.exec(file.text(node))?.[0] ?? '';
  return isIndented || returnsInLine
    ? { start: next.start, end: next.end, found, instead: `${found} (…) { … }` }
    : undefined;
};

/** Finds a value in the line below its `return`. */
export const findValueBelowReturn: Finder = (node, file) => {
  const next = node.type === 'ReturnStatement' && file.text(node) === 'return' && nextStatement(node, file);
  return next && next.type === 'ExpressionStatement'
    ? { start: node.start, end: next.end, instead: `return ${file.text(next)}` }
    : undefined;
};

/** Finds a `case` that runs into the next one, in a `switch` without any `break`, as in Go. */
export const findMissingBreak: Finder = (node, file) => {
  if (node.type !== 'SwitchStatement' || /\bbreak\b|falls? ?through/i.test(file.text(node))) return undefined;
  const open = node.cases
    .slice(0, -1)
    .find((each) => each.consequent.length > 0 && !/\b(return|throw|continue|notWritten)\b/.test(file.text(each)));
  return open && { start: open.end, end: open.end, instead: 'break;' };
};

/** Finds a variable that is used after the block that declares it. */
export const findUseOutsideBlock: Finder = (node, file) => {
  if (node.type !== 'Identifier' || !file.errors.some(({ start }) => start === node.start) || file.declaration(node))
    return undefined;
  const isInEarlierBlock = (name: AnyNode): boolean =>
    file.isDeclaration(name) &&
    name.start < node.start &&
    file.closest(name, /Function/) === file.closest(node, /Function/);
  return file.occurrences(node).some(isInEarlierBlock)
    ? { start: node.start, end: node.end, instead: `let ${node.name};` }
    : undefined;
};
