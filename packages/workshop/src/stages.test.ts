/** Tests the names by which the command line finds a stage. */
import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { root } from './paths.ts';
import { findStage, findStages, referenceFile, stages, stubFile } from './stages.ts';

test.for(['election', '03-election', '03', '3'])('%s names the election stage', (word) => {
  expect(findStage(word, 'grade').folder).toBe('03-election');
});

const file = join(root, 'exercises/03-election/election.ts');

test.for([
  file,
  relative('.', file),
  'exercises/03-election/election.ts:12:5',
  'exercises/03-election/README.md',
  'exercises/03-election/',
  '.\\exercises\\03-election\\election.ts',
  '03-election/',
  'election.ts',
])('the path %s names the election stage', (path) => {
  expect(findStage(path, 'grade').folder).toBe('03-election');
});

test.for(['solutions/03-election/election.ts', 'mine/election.ts', 'exercises'])(
  'the path %s names no stage',
  (path) => {
    expect(() => findStage(path, 'reset')).toThrow('does not exist');
  },
);

test('the error for an unknown stage suggests a similar name and lists all names', () => {
  expect(() => findStage('elction', 'grade')).toThrow(
    /^Cannot grade: stage "elction" does not exist \(did you mean "election"\?\)\. Stages: .*election.*\.$/,
  );
});

test('the error for an unknown stage contains no suggestion if no name is similar', () => {
  expect(() => findStage('toast', 'grade')).toThrow(/stage "toast" does not exist\. Stages:/);
});

test('returns a stage once, even if it is named twice', () => {
  expect(findStages(['03', 'election'], 'grade').map(({ name }) => name)).toEqual(['election']);
});

test('returns all stages if none is named', () => {
  expect(findStages([], 'grade')).toEqual(stages);
});

test('every stage has a stub and a reference solution', () => {
  for (const stage of stages)
    expect([existsSync(stubFile(stage)), existsSync(referenceFile(stage))]).toEqual([true, true]);
});
