/** Tests that each save is reported once and with the complete text, for the different ways in which editors save. */
import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { listHelpers } from '@weekend/workshop/files/list-modules';
import { watchFiles } from '@weekend/workshop/files/watch-files';
import { expect, onTestFinished, test } from 'vitest';

/** Watches a file. `next` resolves with the text of the next save, or with "gone". */
function followed(everyMs: number) {
  const file = join(temporaryFolder(), 'election.ts');
  writeFileSync(file, 'before');
  const messages: string[] = [];
  const waiting: ((text: string) => void)[] = [];
  const report = (text: string): void => {
    const wait = waiting.shift();
    if (wait) wait(text);
    else messages.push(text);
  };
  const abort = new AbortController();
  onTestFinished(() => abort.abort());
  watchFiles([file], {
    everyMs,
    signal: abort.signal,
    onSave: () => report(readFileSync(file, 'utf8')),
    onGone: () => report('gone'),
  });
  const next = (): Promise<string> =>
    new Promise((resolve) => {
      const text = messages.shift();
      if (text === undefined) waiting.push(resolve);
      else resolve(text);
    });
  return { file, next, messages };
}

const hour = 3_600_000;

/** The first case uses file system events, the second one regular checks only. */
test.for([
  ['with file system events', hour],
  ['with regular checks', 20],
] as const)(
  '%s: detects an overwritten file, a replaced file, and a file that is empty for a moment',
  async ([, everyMs]) => {
    const { file, next, messages } = followed(everyMs);
    writeFileSync(file, 'in place');
    // macOS sends no event for a save right after the start. The first event that it sends must reveal this save.
    const finder = setInterval(() => writeFileSync(join(file, '..', '.DS_Store'), ''), 5);
    expect(await next().finally(() => clearInterval(finder))).toBe('in place');

    writeFileSync(`${file}~`, 'in its place');
    renameSync(`${file}~`, file);
    expect(await next()).toBe('in its place');

    writeFileSync(file, '');
    writeFileSync(file, 'through an empty one');
    expect(await next()).toBe('through an empty one');
    expect(messages).toEqual([]);
  },
);

test('reports a missing file, and detects when it is back', async () => {
  const { file, next } = followed(20);
  rmSync(file);
  expect(await next()).toBe('gone');
  writeFileSync(file, 'back');
  expect(await next()).toBe('back');
});

test('reports changes of helper files in all folders of the stage', async () => {
  const { file, next } = followed(20);
  mkdirSync(join(file, '../lib'));
  for (const [name, text] of [
    ['rules.ts', '1'],
    ['lib/logs.mts', '1'],
    ['lib/logs.mts', '22'],
  ] as const) {
    writeFileSync(join(file, '..', name), text);
    expect(await next()).toBe('before');
  }
  rmSync(join(file, '../lib'), { recursive: true });
  expect(await next()).toBe('before');
});

test('tests and the files of editors and of the Finder are no helper files', () => {
  const { file } = followed(hour);
  for (const name of ['.election.ts.swp', 'election.test.ts', '.DS_Store', '._election.ts', 'rules.ts~', 'rules.ts'])
    writeFileSync(join(file, '..', name), 'text');
  expect(listHelpers(file)).toEqual(['rules.ts']);
});
