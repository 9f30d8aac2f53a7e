/** Finds all documents for students and mentors, and the commands in them. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '@weekend/workshop/paths';

export interface Document {
  /** The document's path, relative to the root folder of the repository. */
  path: string;
  text: string;
}

export const documents: readonly Document[] = ['README.md', ...markdownIn('docs'), ...markdownIn('exercises')].map(
  (path) => ({ path, text: readFileSync(join(root, path), 'utf8') }),
);

function markdownIn(folder: string): string[] {
  if (!existsSync(join(root, folder))) return [];
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = `${folder}/${entry.name}`;
    if (entry.isDirectory()) return entry.name === 'node_modules' ? [] : markdownIn(path);
    return entry.name.endsWith('.md') ? [path] : [];
  });
}

/**
 * Returns the arguments of each `npx weekend` command in a document. Leaves out comments, redirections and other commands on the
 * same line.
 */
export function commandsIn(text: string): string[][] {
  return [...text.matchAll(/(?:npx|pnpm) weekend ([^\n`|<)"”」]*)/g)].map(([, rest = '']) => {
    const words = (rest.split(/ #|&&|\s[>;]/)[0] as string).trim().split(/\s+/);
    // Japanese text can follow a command. If the command has no arguments, `words` contains one empty text.
    const end = words.findIndex((word) => word === '' || /[^\x20-\x7e…]/.test(word));
    return end < 0 ? words : words.slice(0, end);
  });
}
