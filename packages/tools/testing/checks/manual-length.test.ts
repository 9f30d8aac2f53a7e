import { expect, test } from 'vitest';
import { manualLength } from './rules/manual-length.ts';

const check = (text: string) => manualLength.check([{ path: 'README.md', text }]);

test.each(['| one | two |\n', '|one|two|\n'])('the row %j of a table has two words', (row) => {
  const table = `${row}|---|---|\n${row.repeat(549)}`;
  expect(check(table)).toEqual([]);
  expect(check(`${table}ls | wc`)).toEqual([expect.stringContaining('1103 words')]);
});

test.each(['```sh\nnpm start\n```\n', '   ```text\n   n1 leader\n   ```\n'])(
  'the block %j has no words, but the text between two blocks counts',
  (block) => {
    expect(check(`${block}${'word\n'.repeat(1_100)}${block}`)).toEqual([]);
    expect(check(`${block}${'`word`\n'.repeat(1_101)}${block}`)).toEqual([expect.stringContaining('1101 words')]);
  },
);

test('the total includes CONTRIBUTING.md, but not the generated page or the book', () => {
  const paths = ['CONTRIBUTING.md', 'docs/API.md', 'docs/COMMANDS.md', 'docs/book/en/glossary.md'];
  const files = paths.map((path) => ({ path, text: 'word '.repeat(11_000) }));
  expect(manualLength.check(files)).toEqual([expect.stringContaining('22000 words')]);
});
