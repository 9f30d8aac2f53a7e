/** Describes code without its layout, comments, types and local names. */
import type { AnyNode } from 'acorn';
import { full } from 'acorn-walk';

export interface Shape {
  /** A text that is equal for the same code. */
  shape: string;
  /** The names from outside that the code uses. `module.name` counts as both names. */
  uses: ReadonlySet<string>;
}

const layoutKeys = ['start', 'end', 'loc', 'raw', 'shorthand'];

/** `outerNames`: the names that the file defines or imports. */
export function readShape(root: AnyNode, outerNames: ReadonlySet<unknown>): Shape {
  const [assigned, used, members] = [new Set<string>(), new Set<string>(), new Set<string>()];
  full(root, (node, _, role) => {
    if (node.type === 'Identifier') (role === 'VariablePattern' ? assigned : used).add(node.name);
    if (node.type !== 'MemberExpression' || node.object.type !== 'Identifier') return;
    if (outerNames.has(node.object.name) && node.property.type === 'Identifier') members.add(node.property.name);
  });
  const locals = new Set([...assigned].filter((name) => !outerNames.has(name)));
  // A method, a declared function and an arrow function can be the same code.
  const code = 'params' in root ? [root.async, root.generator, { params: root.params }, root.body] : root;
  const outside = [...used].filter((name) => !assigned.has(name));
  return { shape: serialize(code, locals, used), uses: new Set([...outside, ...members]) };
}

/** Numbers the local names in the order of their first use, and leaves out unused parameters at the end of a list. */
function serialize(code: unknown, locals: ReadonlySet<string>, used: ReadonlySet<string>): string {
  const numbers = new Map<string, number>();
  const numberOf = (name: string): number => numbers.get(name) ?? numbers.set(name, numbers.size + 1).size;
  const isUsed = ({ name }: { name?: string }): boolean => !name || used.has(name);
  return JSON.stringify(code, function (key, value) {
    if (layoutKeys.includes(key)) return undefined;
    if (typeof value === 'bigint') return `${value}n`;
    if (key === 'params') return value.slice(0, value.findLastIndex(isUsed) + 1);
    if (value?.type === 'BlockStatement' && value.body.length === 1) return value.body[0];
    const isField = ['property', 'key'].includes(key) && !this.computed;
    return value?.type === 'Identifier' && !isField && locals.has(value.name) ? numberOf(value.name) : value;
  });
}
