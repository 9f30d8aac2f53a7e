/** Follows variables and parameters to their values. */
import type { AnyNode, CallExpression } from 'acorn';
import type { ParsedFile } from './parsed-file.ts';

/** Limits a chain of aliases, which can be a cycle. */
export const maxDepth = 6;

/**
 * Returns whether the compiler gives the value a kind of `probes.ts`. It knows nothing about a parameter without a type, so the
 * question then moves to the argument. `fields` are the fields that the code reads from `node`.
 */
export function hasKind(node: AnyNode, kind: string, file: ParsedFile, fields = '', depth = maxDepth): boolean {
  if (/Spread|Super|Private/.test(node.type)) return false;
  const kinds = file.ask(node, `(${file.text(node)})${fields}`);
  if (kinds || depth === 0) return kinds?.includes(kind) === true;
  if (node.type === 'MemberExpression' && !node.computed)
    return hasKind(node.object, kind, file, `.${file.text(node.property)}${fields}`, depth - 1);
  const value = onlyValueOf(node, file);
  return value !== undefined && hasKind(value, kind, file, fields, depth - 1);
}

/** Returns the expression behind a variable that has only one value, or behind a call of a helper that ends with it. */
export function resolveAlias(node: AnyNode, file: ParsedFile, depth = maxDepth): AnyNode {
  const value =
    node.type === 'CallExpression' ? resultOf(file.parent(file.declaration(node.callee))) : onlyValueOf(node, file);
  return value && depth > 0 ? resolveAlias(value, file, depth - 1) : node;
}

/** Returns the value of a variable or a parameter that always receives the same code. */
export function onlyValueOf(node: AnyNode, file: ParsedFile): AnyNode | undefined {
  const values = file.references(node).flatMap((name): (AnyNode | null | undefined)[] => {
    const parent = file.parent(name);
    if (parent?.type === 'UpdateExpression') return [undefined];
    if (parent?.type === 'AssignmentExpression' && parent.left === name) return [undefined];
    if (!file.isDeclaration(name)) return [];
    if (parent?.type === 'VariableDeclarator') return [parent.init];
    if (!parent || !('params' in parent)) return [undefined];
    return callsOf(parent, file).map((call) => call?.arguments[parent.params.indexOf(name)]);
  });
  return (
    (values.every((each) => each && file.text(each) === file.text(values[0] ?? undefined)) && values[0]) || undefined
  );
}

/** Returns the calls of a named function. Undefined stands for any other use of its name. */
export function callsOf(helper: AnyNode, file: ParsedFile): (CallExpression | undefined)[] {
  const named = helper.type === 'FunctionDeclaration' ? helper : file.parent(helper);
  const id = named && 'id' in named ? named.id : undefined;
  return (id ? file.references(id) : [])
    .filter((name) => name !== id)
    .map((name) => {
      const call = file.parent(name);
      return call?.type === 'CallExpression' && call.callee === name ? call : undefined;
    });
}

function resultOf(helper: AnyNode | null | undefined): AnyNode | undefined {
  if (helper?.type === 'VariableDeclarator') return resultOf(helper.init);
  if (!helper || !('params' in helper)) return undefined;
  if (helper.body.type !== 'BlockStatement') return helper.body;
  const last = helper.body.body.at(-1);
  return (last?.type === 'ReturnStatement' && last.argument) || undefined;
}
