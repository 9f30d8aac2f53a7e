/** Finds the variable that each name in a piece of code refers to. */
import type { AnyNode } from 'acorn';
import { fullAncestor } from 'acorn-walk';

export interface Variable {
  name: string;
  /** False for a name that the code does not declare, such as a helper or an import. */
  isLocal: boolean;
}

const scopeType = /Function|Class(Declaration|Expression)|Block|^For|SwitchStatement|CatchClause/;
const declaringType = /Function|Class|VariableDeclarator|CatchClause/;

/** Returns one object for all identifiers of a variable. Names of fields are no variables. `var` counts as `let`. */
export function findVariables(root: AnyNode): Map<AnyNode, Variable> {
  const declared = new Map<AnyNode | undefined, Map<string, Variable>>();
  const identifiers: { node: AnyNode; name: string; scopes: AnyNode[] }[] = [];
  fullAncestor(root, (node, _, ancestors, role) => {
    if (node.type !== 'Identifier') return;
    const { name } = node;
    const scopes = ancestors.filter(({ type }) => scopeType.test(type)).reverse() as AnyNode[];
    const owner = ancestors.findLast(({ type }) => !/Identifier|Pattern|RestElement/.test(type));
    // The name of a declared function or class belongs to the scope around it.
    if (owner?.type.endsWith('Declaration') && 'id' in owner && owner.id === node) scopes.shift();
    identifiers.push({ node, name, scopes });
    if (role !== 'VariablePattern' || !declaringType.test(owner?.type ?? '')) return;
    declared.set(scopes[0], (declared.get(scopes[0]) ?? new Map()).set(name, { name, isLocal: true }));
  });
  return new Map(
    identifiers.map(({ node, name, scopes }) => [
      node,
      scopes.map((scope) => declared.get(scope)?.get(name)).find(Boolean) ?? { name, isLocal: false },
    ]),
  );
}
