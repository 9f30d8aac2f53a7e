/** Finds all texts for students, mentors and contributors, and the commands in them. */
import { globSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { type CodeBlock, findCodeBlocks } from '@weekend/book/code-blocks';
import { root } from '@weekend/system/paths';
import { stages } from '@weekend/workshop/stages';
import { isEdit } from './apply-edit.ts';

export interface Document {
  /** The path relative to the root of the repository. */
  path: string;
  text: string;
}

export interface PageCommand {
  line: string;
  /** The block that contains the command. Missing for a command in a sentence. */
  block?: CodeBlock;
  /** The code that the reader saves before this command: see apply-edit.ts. */
  edit?: string | undefined;
}

const read = (pattern: string): Document[] =>
  globSync(pattern, { cwd: root })
    .sort()
    .map((path) => ({ path: path.replaceAll(sep, '/'), text: readFileSync(join(root, path), 'utf8') }));

export const documents: readonly Document[] = [
  '*.md',
  'exercises/[0-9]*/*.md',
  'docs/**/*.md',
  'packages/{api,cli,cluster,explorer,grading,process,progress-board,workbench,workshop}/README.md',
].flatMap(read);

/** The documents, the READMEs of the starter and the kit, and the hints of each stage. */
export const pages: readonly Document[] = [
  ...documents,
  ...read('packages/cli/src/*/files/*.md'),
  // The test follows the commands that this one prints.
  { path: 'exercises/hints', text: '`npx weekend hint election`' },
  ...stages.map(({ folder, texts }) => ({ path: `exercises/${folder}/hints`, text: stringsIn(texts).join('\n') })),
];

function stringsIn(value: unknown): string[] {
  return typeof value === 'string' ? [value] : Object.values(value ?? {}).flatMap(stringsIn);
}

/** Returns the commands of `sh` and `bash` blocks and of sentences in reading order, without comments. */
export function commandsIn(text: string): PageCommand[] {
  const blockOrInline = /^( *)```.*?^\1```$|[`"]((?:npx|npm|pnpm|\.\/weekend)\s[^`"]+)[`"]/gms;
  const blocks = findCodeBlocks(text);
  const remaining = [...blocks];
  return [...text.matchAll(blockOrInline)].flatMap(([whole, , inline]): PageCommand[] => {
    if (inline) return [{ line: inline.replaceAll(/\s+/g, ' ') }];
    // A block knows its output only if it was found in the whole page.
    const [block] = remaining.splice(0, findCodeBlocks(whole).length);
    if (block?.language !== 'sh' && block?.language !== 'bash') return [];
    // A text in single quotes can continue on the next lines.
    const lines = block.code.replaceAll(/\\\n|(^| )#.*/gm, '').match(/(?=\S)(?:"[^"\n]*"|'[^']*'|.)+/g) ?? [];
    const previous = blocks[blocks.indexOf(block) - 1];
    const edit = previous && isEdit(previous) ? previous.code : undefined;
    return lines.map((line, index) => ({ line: line.trim(), block, edit: index === 0 ? edit : undefined }));
  });
}

/** Returns whether the reader must replace this word, such as `STAGE`, `[FILE]` or `…`. */
export const isPlaceholder = (word: string): boolean => /^(?!PUT|GET|POST|DELETE)\[?[A-Z]+\]?$|…|^\{\w+\}$/.test(word);
