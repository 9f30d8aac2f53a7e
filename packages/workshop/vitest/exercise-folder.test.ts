import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '@weekend/system/paths';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { expect, test } from 'vitest';
import { findExerciseFolder } from './exercise-folder.ts';

const folder = join(root, 'exercises/03-election').replaceAll('\\', '/');

test.for(['election.ts', 'lib/votes.ts'])('%s belongs to its exercise', (path) => {
  expect(findExerciseFolder(join(folder, path))).toBe(folder);
});

test('a file outside the stages belongs to no exercise, even below a folder with such a name', () => {
  const parent = join(temporaryFolder(), 'exercises/01-raft');
  mkdirSync(parent, { recursive: true });
  expect(findExerciseFolder(join(parent, 'packages/raft/src/state.ts'))).toBeUndefined();
  expect(findExerciseFolder(join(root, 'exercises/own/paxos.ts'))).toBeUndefined();
});
