/** Checks that the manual stays short. It counts words, because a limit on lines leads to long lines. */
import type { File, Rule } from '../rule.ts';

const limits = [
  { name: 'README.md', pattern: /^README\.md$/, maxWords: 1_100 },
  { name: 'docs/ARCHITECTURE.md', pattern: /^docs\/ARCHITECTURE\.md$/, maxWords: 2_000 },
  {
    name: 'the manual (CONTRIBUTING.md, and docs/*.md without the generated COMMANDS.md)',
    pattern: /^(CONTRIBUTING|docs\/(?!COMMANDS\.md)[^/]+)\.md$/,
    maxWords: 21_500,
  },
];

/** Counts as `wc -w` does, but without blocks of code or output, and without the bars and dashes that draw a table. */
const countWords = (files: readonly File[]): number =>
  files.flatMap(({ text }) => removeBlocks(text).replace(/^\|.*/gm, removeBars).match(/\S+/g) ?? []).length;

const removeBlocks = (text: string): string => text.replace(/^ *```.*?^ *```$/gms, '');

const removeBars = (row: string): string => row.replace(/(?<!\\)\|(-{3,})?/g, ' ');

export const manualLength: Rule = {
  name: 'the manual stays within its limits of words',
  check: (files) =>
    limits.flatMap(({ name, pattern, maxWords }) => {
      const words = countWords(files.filter(({ path }) => pattern.test(path)));
      return words > maxWords
        ? `${name} has ${words} words. Allowed: ${maxWords} — move details beside their code`
        : [];
    }),
  broken: [{ path: 'docs/ARCHITECTURE.md', text: 'word '.repeat(2_001) }],
};
