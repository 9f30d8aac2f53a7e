/** Finds `=` where a comparison was probably meant, as in `if (state.votedFor = null)`. The compiler accepts this. */
import { type AnyNode, parse } from 'acorn';
import { full } from 'acorn-walk';
import { assignmentCode, type Diagnostic } from './diagnostics.ts';

/** `javaScript` is the text of the file with spaces in place of its types. `start` and `end` are positions in this text. */
export function findAssignments(path: string, javaScript: string): (Diagnostic & { start: number; end: number })[] {
  const found = new Set<AnyNode>();
  try {
    full(parse(javaScript, { ecmaVersion: 'latest', sourceType: 'module', locations: true }), (node) => {
      for (const assignment of suspectsIn(node)) found.add(assignment);
    });
  } catch {
    // The compiler reports the syntax error.
    return [];
  }
  return [...found].map(({ start, end, loc }) => {
    const { line = 1, column = 0 } = loc?.start ?? {};
    return { path, line, column: column + 1, code: assignmentCode, message: '', details: [], start, end };
  });
}

function suspectsIn(node: AnyNode): AnyNode[] {
  if (node.type === 'LogicalExpression') return assignmentsIn(node.left);
  if (node.type === 'IfStatement' || node.type === 'ConditionalExpression') return assignmentsIn(node.test);
  if (node.type !== 'WhileStatement' && node.type !== 'DoWhileStatement' && node.type !== 'ForStatement') return [];
  // `while ((next = queue.shift()))` is a common way to read until the end.
  const readsNext = node.test?.type === 'AssignmentExpression' && node.test.right.type === 'CallExpression';
  return node.test && !readsNext ? assignmentsIn(node.test) : [];
}

/** Returns the assignments whose value decides the condition. */
function assignmentsIn(condition: AnyNode): AnyNode[] {
  if (condition.type === 'LogicalExpression') return [condition.left, condition.right].flatMap(assignmentsIn);
  if (condition.type === 'UnaryExpression' && condition.operator === '!') return assignmentsIn(condition.argument);
  return condition.type === 'AssignmentExpression' && condition.operator === '=' ? [condition] : [];
}
