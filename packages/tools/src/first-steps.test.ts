/** The only quick tests that start the real commands: a reference passes its suite, and a cluster replaces its leader. */
import { findStage } from '@weekend/workshop/stages';
import { expect, test } from 'vitest';
import { gradeReference, runWeekend } from '../testing/run-weekend.ts';

// One stage with threads and one with nodes. `references.system.test.ts` grades all stages.
test.each(['concurrency', 'election'])('the reference of %s gets 100 points', (name) => {
  expect(gradeReference(findStage(name, 'test'))).toBe(100);
});

test('a real cluster elects a new leader', () => {
  expect(runWeekend('cluster', 'scenario', 'leader-down', '--lineup', 'reference')).toMatch(
    /leader-down passed: n\d became leader/,
  );
});
