/** The conditions under which code that fits a pattern of `rules.ts` is a mistake. */
import type { AnyNode } from 'acorn';
import { stateFields } from '../grade/compiler-advice.ts';
import { contains, lastName, type ParsedFile } from './parsed-file.ts';
import type { Condition } from './rule.ts';
import { kindOf, resolveAlias } from './value-kinds.ts';

export const rejected: Condition = (node, { errors }) =>
  errors.some(({ start }) => node.start <= start && start < node.end);

export const rejectedName: Condition = (node, file, captures) =>
  file.errors.some(({ start, message }) => {
    const place = { start, end: start + 1 };
    const isInCapture = Object.values(captures).some((each) => contains(each, place));
    return contains(node, place) && !isInCapture && /does not exist|not callable|Cannot find/.test(message);
  });

export const stateField: Condition = (node, file, { $a }) =>
  stateFields.includes(lastName($a)) &&
  file.source.includes('@weekend/raft') &&
  !file.closest(node, /Class/) &&
  file.source[node.end] !== '(';

/** Returns whether only the truth of the value is used. */
function isTest(node: AnyNode, file: ParsedFile): boolean {
  const parent = file.parent(node);
  if (parent?.type === 'UnaryExpression') return parent.operator === '!';
  if (parent?.type === 'LogicalExpression')
    return (parent.operator === '&&' && parent.left === node) || (parent.operator !== '??' && isTest(parent, file));
  return parent !== undefined && parent.type !== 'SwitchCase' && 'test' in parent && parent.test === node;
}

/** In `list && list.length > 0`, the first test is only a precaution. */
export const onlyTest: Condition = (node, file, captures) => {
  if (node.type !== 'UnaryExpression' && !isTest(node, file)) return false;
  const whole = file.closest(node, /Logical|Statement/);
  return (
    whole?.type !== 'LogicalExpression' || file.text(whole).split(file.text(Object.values(captures)[0])).length === 2
  );
};

/** Only a candidate has `votes`, so that test can be about the role. */
export const testForEmpty: Condition = (node, file, captures) =>
  onlyTest(node, file, captures) && lastName(captures.$list) !== 'votes';

export const assignmentAsTest: Condition = (node, file, { $b }) => {
  const parent = file.parent(node);
  if (parent?.type === 'ArrowFunctionExpression') return predicateMethods.test(methodOfCallback(parent, file));
  if (parent?.type === 'LogicalExpression' && parent.left === node) return true;
  // `while ((next = queue.shift()))` is a common way to read until the end.
  const readsNext = /While|For/.test(parent?.type ?? '') && $b?.type === 'CallExpression';
  return isTest(node, file) && !readsNext;
};

export const predicateMethods = /^(filter|find|findIndex|findLast|findLastIndex|some|every)$/;

/** Returns the name of the method that receives `callback` as its first argument. */
export function methodOfCallback(callback: AnyNode, file: ParsedFile): string {
  const call = file.parent(callback);
  const isCallback =
    call?.type === 'CallExpression' && call.callee.type === 'MemberExpression' && call.arguments[0] === callback;
  return isCallback ? lastName(call.callee) : '';
}

export const textAsTest: Condition = (node, file, { $c }) =>
  isTest(node, file) && $c?.type === 'Literal' && typeof $c.value === 'string';

/** `!a === !b` compares two booleans. */
export const negatedOperand: Condition = (node, file, { $b }) =>
  !file.text($b).startsWith('!') && rejected(node, file, {});

/** Returns the expressions in a loop that directly contain its variable. */
const usesInLoop = (loop: AnyNode, variable: AnyNode | undefined, file: ParsedFile): AnyNode[] =>
  file.occurrences(variable).flatMap((name) => (contains(loop, name) && file.parent(name)) || []);

export const loopOverItems: Condition = (node, file, { $a }) => {
  const needsIndex = (use: AnyNode): boolean =>
    (use.type === 'MemberExpression' && kindOf(use.object, file) === 'list') ||
    /^(Number\(|parseInt\(|\+)/.test(file.text(use));
  const uses = usesInLoop(node, $a, file);
  return $a?.type.endsWith('Pattern') || (uses.length > 1 && !uses.some(needsIndex));
};

export const keyAsNumber: Condition = (node, file, { $a }) =>
  usesInLoop(node, $a, file).some(
    (use) => use.type === 'BinaryExpression' && /^[<>]/.test(use.operator) && rejected(use, file, {}),
  );

/** Stage 05 keeps its keys and sessions in sorted lists. */
export const accessByKey: Condition = (_node, file, { $a, $list }) =>
  $list !== undefined &&
  /^(pairs|sessions)$/.test(lastName(resolveAlias($list, file))) &&
  /^(key|session)$/.test(lastName($a));

export const indexInSum: Condition = (node, file, { $a }) =>
  usesInLoop(node, $a, file).some(
    (use) => use.type === 'BinaryExpression' && use.operator === '+' && !/['"`]/.test(file.text(use)),
  );

/** `index in list` can be a test for a gap in the list. */
export const searchForItem: Condition = (_node, file, { $a, $list }) =>
  ($list && resolveAlias($list, file).type === 'CallExpression') ||
  !/^(\d+|[ijn]|at|index|position|'length')( [-+] .*)?$/.test(file.text($a));

export const countedFromEnd: Condition = (_node, file, { $a, $b }) =>
  $a !== undefined && $b?.type === 'Literal' && kindOf($a, file) === 'list';

/** Sorting as text is right for names, so the list must come from the log's indexes or have the type `number[]`. */
export const listOfIndexes: Condition = (_node, file, { $a }) => {
  if (!$a) return false;
  const isTyped = /\b(number|Index|Term)\[\]$/.test(file.annotation(file.declaration($a) ?? $a));
  const calls = file.occurrences($a).flatMap((name) => file.parent(file.parent(name)) ?? []);
  const origins = [resolveAlias($a, file), ...calls.filter((call) => /^\w+\.push\(/.test(file.text(call)))];
  const indexes =
    /values\([\w.]*matchIndex\)|(=> |push\()[\w.]*matchIndex\[\w+\]!?( \?\? 0)?\)|(\[|, |push\()lastIndex\(/;
  return isTyped || origins.some((origin) => indexes.test(file.text(origin)));
};

export const callForFunction: Condition = (node, file, { $b }) =>
  $b?.type === 'CallExpression' &&
  (kindOf($b, file) === 'promise' ||
    file.errors.some(
      ({ start, message }) =>
        contains(node, { start, end: start }) && /'(Promise<.*|void)' .* type '\(\) =>/.test(message),
    ));

export const severalArguments: Condition = (node) =>
  node.type === 'CallExpression' && (node.arguments.length > 1 || node.arguments[0]?.type === 'SpreadElement');

export const taskList: Condition = (_node, file, { $a }) =>
  $a !== undefined && /\bTask<\w+>\[\]$/.test(file.annotation(file.declaration($a) ?? $a));

export const task: Condition = (node, file, { $a }) => {
  if ($a?.type === 'MemberExpression')
    return $a.computed ? taskList(node, file, { $a: $a.object }) : file.text($a) === 'cell.read';
  const loop = file.parent(file.parent(file.parent($a && file.declaration($a))));
  return loop?.type === 'ForOfStatement' && taskList(node, file, { $a: loop.right });
};

/** Elsewhere, the code may start the work on purpose without waiting. So may a call of the student's own function. */
export const inAsyncFunction: Condition = (node, file, { $promise }) => {
  const owner = file.closest(node, /Function/);
  const isMethod = $promise?.type === 'CallExpression' && $promise.callee.type === 'MemberExpression';
  return isMethod && owner !== undefined && 'async' in owner && owner.async;
};

/** Only the first assignment needs the keyword. The compiler has better advice for a misspelled name or a field of the state. */
export const undeclared: Condition = (node, file, { $a }) => {
  const earlier = file
    .occurrences($a)
    .filter((name) => name.start < node.start && contains(file.closest(node, /Function/), name));
  const isUnknown = file.errors.some(
    ({ start, message }) => start === $a?.start && /^Cannot find name '\w+'\.( Did you mean '[A-Z].*)?$/.test(message),
  );
  return $a?.type === 'Identifier' && isUnknown && earlier.length === 0 && !stateFields.includes($a.name);
};
