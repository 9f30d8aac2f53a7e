import { mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { tryLock } from '@weekend/system/files/file-lock';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { expect, onTestFinished, test } from 'vitest';
import { makeKit } from './make.ts';

test('a second run leaves the draft of a running one alone', async () => {
  const folder = join(temporaryFolder(), 'kit');
  const draft = `${folder}.raft-weekend-draft`;
  mkdirSync(join(draft, 'docs'), { recursive: true });
  const unlock = tryLock(`${draft}.lock`);
  onTestFinished(() => unlock?.());
  await expect(makeKit({ folder, platforms: [], progress: () => {} })).rejects.toThrow('already making it');
  expect(readdirSync(draft)).toEqual(['docs']);
});
