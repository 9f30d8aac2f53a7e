/**
 * Generates mutants: every small change to a reference solution. Each has an id that stays the same when other parts of the file
 * change.
 */
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import type { Edit } from './edited-file.ts';
import { changesAt } from './operators.ts';
import { type Node, parse, walk } from './syntax.ts';

export interface GeneratedMutant {
  /** The place and kind of the change, and the text before and after it: `leadIfElected · operator · a < b → a <= b`. */
  id: string;
  /** The current line number of the change. */
  line: number;
  edit: Edit;
}

export function generateMutants(path: string, text = readFileSync(path, 'utf8')): GeneratedMutant[] {
  const source = ({ start, end }: Node) => text.slice(start, end);
  const found: GeneratedMutant[] = [];
  const seen = new Map<string, number>();
  const done = new Set<string>();
  walk(parse(path, text), (node, above) => {
    if (isExempt(node, above)) return;
    for (const { name, start, end, text: changed } of changesAt(node, above, source)) {
      const key = `${start}-${end} ${changed}`;
      if (done.has(key) || text.slice(start, end) === changed) continue;
      done.add(key);
      const before = start === end ? lineAt(text, start) : text.slice(start, end);
      const id = `${basename(path, '.ts')} · ${functionAround(above)} · ${name} · ${short(before)} → ${short(changed)}`;
      const times = (seen.get(id) ?? 0) + 1;
      seen.set(id, times);
      const line = text.slice(0, start).split('\n').length;
      found.push({ id: times === 1 ? id : `${id} (${times})`, line, edit: { start, end, text: changed } });
    }
  });
  return found;
}

/** Returns whether a syntax node is part of a template string, a type or an import. Mutants do not change these. */
const isExempt = (node: Node, above: readonly Node[]): boolean =>
  [node, ...above].some(
    ({ type }) => type === 'TemplateLiteral' || type.startsWith('TSType') || type === 'ImportDeclaration',
  );

/** Returns the name of the innermost function, or of the field that contains this function. */
function functionAround(above: readonly Node[]): string {
  for (const [i, node] of above.entries()) {
    if (node.type === 'FunctionDeclaration' && node.id) return node.id.name;
    const outer = above[i + 1];
    const isFunction = node.type === 'FunctionExpression' || node.type === 'ArrowFunctionExpression';
    if (!isFunction || !outer) continue;
    if (outer.type === 'Property' && outer.key.type === 'Identifier') return outer.key.name;
    if (outer.type === 'VariableDeclarator' && outer.id.type === 'Identifier') return outer.id.name;
  }
  return 'the file';
}

const lineAt = (text: string, start: number): string => text.slice(start).split('\n', 1)[0] as string;

/** Returns the text in one line without comments. Long texts are shortened in the middle. */
function short(text: string): string {
  const line = text
    .replaceAll(/^\s*\/\/.*$/gm, '')
    .replaceAll(/\s+/g, ' ')
    .trim();
  return line.length <= 90 ? line : `${line.slice(0, 50)} … ${line.slice(-35)}`;
}
