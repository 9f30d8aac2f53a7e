/** Tests the refusals of `npm run book`. */
import { type SpawnSyncReturns, spawnSync } from 'node:child_process';
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { expect, test } from 'vitest';

const runBook = (command: string, folder: string, env: NodeJS.ProcessEnv = {}): SpawnSyncReturns<string> =>
  spawnSync(process.execPath, [join(import.meta.dirname, 'main.ts'), command, folder, '--no-pdf'], {
    encoding: 'utf8',
    env: { ...process.env, ...env },
  });

test.for(['notes.txt', '.raft-weekend-book'])('slides refuses a folder with %s', (name) => {
  const folder = temporaryFolder();
  for (const each of [name, 'index.html']) writeFileSync(join(folder, each), 'own');
  expect(runBook('slides', folder)).toMatchObject({ status: 2, stderr: expect.stringContaining('other files') });
  expect(readdirSync(folder)).toHaveLength(2);
});

test('build refuses pages that Git does not track', () => {
  const folder = temporaryFolder();
  // With a missing index, Git tracks no file.
  const { status, stderr } = runBook('build', folder, { GIT_INDEX_FILE: join(folder, 'index') });
  expect([status, readdirSync(folder)]).toEqual([2, []]);
  expect(stderr).toMatch(/git add.*docs\/book\/en\/03-raft\.md/s);
});
