/** Tests that a run loses no edit of its outputs. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { expect, test } from 'vitest';
import { replaceOutput } from './keep-copy.ts';

test('each edited table is kept as a copy, and an unchanged one is not', () => {
  const [out, file] = [temporaryFolder(), join(temporaryFolder(), 'marks.csv')];
  expect([...replaceOutput(file, 'first', out), ...replaceOutput(file, 'second', out)]).toEqual([]);
  for (const number of [1, 2]) {
    const copy = join(out, 'outdated', `marks-${number}.csv`);
    writeFileSync(file, `edit ${number}`);
    expect(replaceOutput(file, 'third', out)).toEqual([expect.stringContaining(copy)]);
    expect([readFileSync(copy, 'utf8'), readFileSync(file, 'utf8')]).toEqual([`edit ${number}`, 'third']);
  }
});

test('an outdated output is removed only if a run wrote it', () => {
  const out = temporaryFolder();
  const file = join(out, 'feedback.zip');
  replaceOutput(file, 'pages', out);
  replaceOutput(file, undefined, out);
  expect(existsSync(file)).toBe(false);

  writeFileSync(file, 'own');
  replaceOutput(file, undefined, out);
  expect(readFileSync(file, 'utf8')).toBe('own');
});
