import { expect, test } from 'vitest';
import { manualLength } from './rules/manual-length.ts';

const check = (text: string) => manualLength.check([{ path: 'README.md', text }]);

test.each(['| one | two |\n', '|one|two|\n'])('the row %j of a table has two words', (row) => {
  const table = `${row}|---|---|\n${row.repeat(499)}`;
  expect(check(table)).toEqual([]);
  expect(check(`${table}ls | wc`)).toEqual([expect.stringContaining('1003 words')]);
});
