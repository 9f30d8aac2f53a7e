/** Tests the stored best version and the number of shown hints. */
import { expect, test } from 'vitest';
import { election } from '../../testing/submissions.ts';
import { createTestWorkspace } from '../../testing/test-workspace.ts';
import type { Grade } from '../grade.ts';
import { readBestVersion, saveBestVersion } from './best-version.ts';
import { maxHints, nextHint } from './hint-steps.ts';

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
  const steps = ['majority', 'majority', 'storms', 'majority', 'majority'].map((id) =>
    nextHint(workspace, 'election', id),
  );
  expect(steps).toEqual([1, 2, 1, 3, maxHints]);
  expect(nextHint(workspace, 'election', 'majority', { id: 'another-mistake', values: {} })).toBe(1);
});
