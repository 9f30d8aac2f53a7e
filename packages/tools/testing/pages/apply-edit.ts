/** Edits the reader's files as a guide shows it: in a `ts` block whose first line is a comment with the file's path. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { CodeBlock } from '@weekend/book/code-blocks';

export const isEdit = ({ language, notRun, code }: CodeBlock): boolean =>
  language === 'ts' && !notRun && /^\/\/ exercises\/\S+\n/.test(code);

/** Creates the file. If it exists, the code is an excerpt, and replaces the lines from its own first line to its own last line. */
export function applyEdit(folder: string, code: string): void {
  const [comment = '', ...excerpt] = code.trimEnd().split('\n');
  const file = join(folder, comment.slice('// '.length));
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, existsSync(file) ? replaceExcerpt(readFileSync(file, 'utf8'), excerpt) : code);
}

function replaceExcerpt(text: string, excerpt: readonly string[]): string {
  const lines = text.split('\n');
  const first = lines.indexOf(excerpt[0] ?? '');
  const last = lines.indexOf(excerpt.at(-1) ?? '', first);
  if (first < 0 || last < 0)
    throw new Error(`Cannot edit the file: it does not have the first and the last line of\n${excerpt.join('\n')}`);
  return lines.toSpliced(first, last - first + 1, ...excerpt).join('\n');
}
