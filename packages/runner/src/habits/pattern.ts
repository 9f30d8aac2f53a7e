/**
 * Compares code with a pattern such as `$a in $list`. A name with `$` matches any code, `...$a` any arguments, and the name of a
 * kind in `probes.ts` only such a value. `$list2` is a second list. Other variables match only if the student has not declared them.
 */
import { type AnyNode, parse } from 'acorn';
import { hasKind } from './aliases.ts';
import { lastName, type ParsedFile } from './parsed-file.ts';
import { valueKinds } from './probes.ts';

/** The code behind each `$name`. */
export type Captures = Record<string, AnyNode>;

/** A pattern that ends with `;` matches only a whole statement. */
export function parsePattern(pattern: string): AnyNode {
  const options = { ecmaVersion: 'latest', allowAwaitOutsideFunction: true, allowReturnOutsideFunction: true } as const;
  const statement = parse(pattern, options).body[0] as AnyNode;
  return statement.type === 'ExpressionStatement' && !pattern.endsWith(';') ? statement.expression : statement;
}

/** Compares only the form. `hasKinds` completes the comparison. */
export function matchPattern(pattern: AnyNode, node: AnyNode, file: ParsedFile): Captures | undefined {
  const captures: Captures = {};
  return matches(pattern, node, captures, file) ? captures : undefined;
}

/** Asks about each capture, because the first pass collects the questions. */
export const hasKinds = (captures: Captures, file: ParsedFile): boolean =>
  Object.entries(captures)
    .map(([name, value]) => ({ kind: name.replaceAll(/[$\d]/g, ''), value }))
    .map(({ kind, value }) => !valueKinds.has(kind) || hasKind(value, kind, file))
    .every(Boolean);

/** `kind` distinguishes `const` from `let`, and `optional` distinguishes `?.` from `.`. */
const ignoredKeys = new Set(['start', 'end', 'raw', 'kind', 'optional']);

function matches(expected: unknown, actual: unknown, captures: Captures, file: ParsedFile): boolean {
  if (!expected || !actual || typeof expected !== 'object') return expected === actual;
  if (Array.isArray(expected)) return matchesAll(expected, actual as AnyNode[], captures, file);
  const [pattern, node] = [expected as AnyNode, actual as AnyNode];
  const name = placeholderOf(pattern);
  if (name) {
    captures[name] ??= node;
    return file.text(captures[name]) === file.text(node);
  }
  if (pattern.type !== node.type) return false;
  if (pattern.type === 'Identifier') return pattern.name === lastName(node) && !isOwnName(node, file);
  return Object.keys(pattern).every(
    (key) => ignoredKeys.has(key) || matches(Reflect.get(pattern, key), Reflect.get(node, key), captures, file),
  );
}

function matchesAll(patterns: AnyNode[], nodes: AnyNode[], captures: Captures, file: ParsedFile): boolean {
  const [first, last] = [nodes[0], nodes.at(-1)];
  if (patterns[0]?.type === 'SpreadElement' && first && last)
    return matches(patterns[0].argument, { ...first, end: last.end }, captures, file);
  return patterns.length === nodes.length && patterns.every((each, i) => matches(each, nodes[i], captures, file));
}

function placeholderOf(pattern: AnyNode): string | undefined {
  if (pattern.type === 'ExpressionStatement' && lastName(pattern.expression) === '$body') return '$body';
  return pattern.type === 'Identifier' && pattern.name.startsWith('$') ? pattern.name : undefined;
}

/** The name of a field has no parent. The framework exports an object `sorted`, which is not Python's function. */
function isOwnName(node: AnyNode, file: ParsedFile): boolean {
  const owner = file.parent(file.parent(node) && file.declaration(node));
  return owner !== undefined && !(owner.type === 'ImportDeclaration' && lastName(node) === 'sorted');
}

/** Replaces each `$name` by its code, in parentheses where the template needs them. */
export const fillTemplate = (template: string, captures: Captures, file: ParsedFile): string =>
  template.replaceAll(/\$\w+/g, (name, at: number) => {
    const isOperand = /^([.[]| \/)/.test(template.slice(at + name.length));
    const code = file.text(captures[name]);
    return isOperand && /Binary|Logical|Conditional|Await/.test(captures[name]?.type ?? '') ? `(${code})` : code;
  });
