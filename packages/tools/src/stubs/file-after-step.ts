/**
 * Reads the step comments of a solution, and removes the code of later steps:
 *
 * - `// step 3`: step 3 adds the next function, statement or property. Step 0 is the stub.
 * - `// step 2 only: CODE`, `// step 2 to 4 only: CODE`: this line exists only after these steps.
 * - `// why: TEXT`: the reason for the code below it. It is removed together with that code.
 */

import { withoutReasons } from '@weekend/workshop/code/reasons';
import { withoutComments } from '@weekend/workshop/code/tokens';
import {
  type ExportNamedDeclaration,
  type Node,
  type ObjectExpression,
  type Program,
  parseSync,
  type Statement,
} from 'oxc-parser';
import { walk } from '../mutation-tests/syntax.ts';

const stepComment = /^ *\/\/ step (\d+)(?:(?: to (\d+))? only: (.*))?\n/gm;

/** Returns the highest step that the comments name, or 0. */
export const countSteps = (source: string): number =>
  Math.max(0, ...[...source.matchAll(stepComment)].map(([, first]) => Number(first)));

/** Returns the code that exists after a step, without step comments. The functions of later steps are missing. */
export const fileAfterStep = (source: string, step: number): string =>
  removeUnused(removeLaterSteps(removeUnmarked(source), step));

/** Returns the stage, which is the last object that a solution exports. */
export function exported({ body }: Program, file: string): { whole: ExportNamedDeclaration; object: ObjectExpression } {
  for (const whole of body.toReversed()) {
    if (whole.type !== 'ExportNamedDeclaration' || whole.declaration?.type !== 'VariableDeclaration') continue;
    const init = whole.declaration.declarations[0]?.init;
    if (init?.type === 'ObjectExpression') return { whole, object: init };
  }
  throw new Error(`Cannot derive a stub: ${file} exports no object. Expected "export const stage: Stage = { … }"`);
}

function removeLaterSteps(source: string, step: number): string {
  const nodes: Node[] = [];
  walk(parseSync('stage.ts', source).program, (node) => nodes.push(node));
  let code = '';
  let from = 0;
  for (const { 0: comment, 1: first, 2: last = first, 3: line, index } of source.matchAll(stepComment)) {
    if (index < from) continue;
    code += source.slice(from, index);
    from = index + comment.length;
    const exists = Number(first) <= step && (line === undefined || step <= Number(last));
    if (!exists) code = withoutLastReasons(code);
    if (line === undefined && !exists) from = source.indexOf('\n', nextNode(nodes, from, comment).end) + 1;
    if (line !== undefined && exists) code += `${/^ */.exec(comment)?.[0]}${line}\n`;
  }
  return code + source.slice(from);
}

/** Removes the functions of the exported object that have no step comment above them or above their documentation. */
const removeUnmarked = (source: string): string =>
  exported(parseSync('stage.ts', source).program, 'a solution')
    .object.properties.filter(
      ({ start }) => !/\/\/ step \d+\s*(\/\*\*((?!\*\/).)*\*\/\s*)?$/s.test(withoutReasons(source.slice(0, start))),
    )
    .reduceRight(
      (code, { start, end }) => withoutLastReasons(code.slice(0, start)) + code.slice(end).replace(/^,/, ''),
      source,
    );

/** Removes the imports and top-level declarations that no other code uses. */
export function removeUnused(code: string): string {
  for (const statement of parseSync('stage.ts', code).program.body) {
    const rest = code.slice(0, statement.start) + code.slice(statement.end);
    const names = declaredNames(statement);
    const isUsed = names.some((name) =>
      new RegExp(`\\b${name}\\b`).test(withoutComments(rest).replaceAll(/'.*?'/g, '')),
    );
    if (names.length > 0 && !isUsed)
      return removeUnused(withoutLastReasons(code.slice(0, statement.start)) + code.slice(statement.end));
  }
  return code;
}

/** Removes the reasons after the last code of a text. They belong to the code that followed this text. */
function withoutLastReasons(text: string): string {
  const codeEnd = withoutComments(text).trimEnd().length;
  return text.slice(0, codeEnd) + withoutReasons(text.slice(codeEnd));
}

export function declaredNames(statement: Statement): string[] {
  if (statement.type === 'ImportDeclaration') return statement.specifiers.map(({ local }) => local.name);
  if (statement.type === 'VariableDeclaration')
    return statement.declarations.flatMap(({ id }) => (id.type === 'Identifier' ? [id.name] : []));
  return 'id' in statement && statement.id?.type === 'Identifier' ? [statement.id.name] : [];
}

/** Returns the largest node that begins first after a position. */
function nextNode(nodes: readonly Node[], position: number, comment: string): Node {
  const [node] = nodes.filter(({ start }) => start >= position).sort((a, b) => a.start - b.start || b.end - a.end);
  if (!node) throw new Error(`Cannot derive a checkpoint: no code follows the comment "${comment.trim()}"`);
  return node;
}
