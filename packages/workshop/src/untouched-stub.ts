/** Recognizes a stage that a student has not started. */
import { stageExportName } from '@weekend/protocol';
import type { AnyNode } from 'acorn';
import { parseSource } from './parse-source.ts';
import type { Stage } from './stages.ts';
import { workspacePaths } from './workspace/workspace-paths.ts';

/**
 * Returns whether the text is a stub of any release: it has the code of today's stub, or each method of the stage's object only
 * calls `notWritten`. Imports, types, names of parameters, comments and layout do not count, because editors and releases change them.
 */
export function isUntouched(stage: Stage, text: string): boolean {
  const body = text.includes('notWritten') ? statementsOf(text) : undefined;
  if (!body) return false;
  return (
    hasOnlyUnwrittenMethods(stage, body) || codeOf(body) === codeOf(statementsOf(workspacePaths.originalStub(stage)))
  );
}

const statementsOf = (text: string): AnyNode[] | undefined =>
  parseSource(text)?.body.filter(({ type }) => type !== 'ImportDeclaration' && type !== 'EmptyStatement');

/** Returns the syntax tree as a text, without its layout and the messages of `notWritten`. */
const codeOf = (body: readonly AnyNode[] | undefined): string =>
  JSON.stringify(body, (key, value: unknown) => {
    if (['start', 'end', 'loc', 'raw'].includes(key)) return undefined;
    if (key === 'expression' && callsNotWritten(value as AnyNode)) return 'notWritten';
    return typeof value === 'bigint' ? `${value}n` : value;
  });

function hasOnlyUnwrittenMethods(stage: Stage, body: readonly AnyNode[]): boolean {
  const statement = single(body);
  if (statement?.type !== 'ExportNamedDeclaration' || statement.declaration?.type !== 'VariableDeclaration')
    return false;
  const { id, init } = single(statement.declaration.declarations) ?? {};
  if (!isNamed(id, stageExportName(stage.name)) || init?.type !== 'ObjectExpression') return false;
  return init.properties.length > 0 && init.properties.every(isUnwrittenMethod);
}

export function isUnwrittenMethod(node: AnyNode): boolean {
  if (node.type !== 'Property' || node.value.type !== 'FunctionExpression') return false;
  const statements = node.value.body.body.filter((each) => each.type !== 'EmptyStatement' && !isPreparation(each));
  return callsNotWritten(single(statements));
}

/** Matches the other statements of stubs: `const { id } = request` and `if (…) notWritten(…)`. */
function isPreparation(node: AnyNode): boolean {
  if (node.type === 'IfStatement') return !node.alternate && callsNotWritten(node.consequent);
  const { id, init } = (node.type === 'VariableDeclaration' && single(node.declarations)) || {};
  return id?.type === 'ObjectPattern' && init?.type === 'Identifier';
}

export function callsNotWritten(node: AnyNode | undefined): boolean {
  if (node?.type === 'BlockStatement') return callsNotWritten(single(node.body));
  const returned = node?.type === 'ReturnStatement' ? node.argument : node;
  const call = node?.type === 'ExpressionStatement' ? node.expression : returned;
  return call?.type === 'CallExpression' && isNamed(call.callee, 'notWritten');
}

const isNamed = (node: AnyNode | undefined, name: string): boolean => node?.type === 'Identifier' && node.name === name;

/** Returns the only node of a list. Stray semicolons do not count. */
function single<Node extends AnyNode>(nodes: readonly Node[] = []): Node | undefined {
  const [first, second] = nodes.filter(({ type }) => type !== 'EmptyStatement');
  return second ? undefined : first;
}
