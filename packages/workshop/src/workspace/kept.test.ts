/** Tests the stored best version, the number of shown hints, and the predictions. */
import { join } from 'node:path';
import { writeFileAtomic } from '@weekend/system/files/atomic-file';
import { expect, test } from 'vitest';
import { election } from '../../testing/submissions.ts';
import { createTestWorkspace } from '../../testing/test-workspace.ts';
import type { Grade } from '../grade.ts';
import { apply } from '../student/apply.ts';
import { newStudent } from '../student/record.ts';
import { readBestVersion, saveBestVersion } from './best-version.ts';
import { nextHint } from './hint-steps.ts';
import { readPredictions, savePrediction } from './predictions.ts';
import { untouchedWork } from './read-work.ts';

const grade = (earned: number): Grade => ({
  stage: 'election',
  submission: '',
  passed: false,
  points: { earned, possible: 100 },
  compiles: true,
  milestones: [],
  ms: 1,
});

test('stores the version with the most points, and the latest one if several have the same', () => {
  const workspace = createTestWorkspace();
  const texts: (string | undefined)[] = [];
  for (const [earned, text] of [
    [0, 'stub'],
    [40, 'a'],
    [30, 'b'],
    [40, 'c'],
    [0, 'd'],
  ] as const) {
    saveBestVersion(workspace, grade(earned), text);
    texts.push(readBestVersion(workspace, election)?.text);
  }
  expect(texts).toEqual([undefined, 'a', 'a', 'c', 'c']);
});

test('each milestone and mistake has its own count of shown hints, up to three', () => {
  const workspace = createTestWorkspace();
  const steps = ['majority', 'majority', 'storms', 'majority', 'majority'].map(
    (id) => nextHint(workspace, 'election', id).hints.length,
  );
  expect(steps).toEqual([1, 2, 1, 3, 3]);
  expect(nextHint(workspace, 'election', 'majority', { id: 'another-mistake', values: {} }).hints).toHaveLength(1);
});

test('the count ends at the length of the list of hints', () => {
  const open = (total: number) => apply(newStudent, { kind: 'opened-hints', key: 'a', count: 9, total }, untouchedWork);
  expect([open(2).hints, open(4).hints]).toEqual([{ a: 2 }, { a: 4 }]);
});

test('keeps the first prediction of each question, but replaces a skip', () => {
  const workspace = createTestWorkspace();
  for (const choice of [2, 1]) savePrediction(workspace, 'election/newer-term', choice);
  for (const choice of [0, 3]) savePrediction(workspace, 'election/majority', choice);
  expect(readPredictions(workspace)).toEqual({ 'election/newer-term': 2, 'election/majority': 3 });
});

test.for(['{"a', 'null', '{"a":"2"}'])('the damaged predictions %s count as none, and can be replaced', (text) => {
  const workspace = createTestWorkspace();
  writeFileAtomic(join(workspace.home, 'predictions.json'), text);
  savePrediction(workspace, 'election/majority', 1);
  expect(readPredictions(workspace)).toEqual({ 'election/majority': 1 });
});
