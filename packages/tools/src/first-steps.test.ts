/** The only quick tests that start the real commands: each reference passes its suite, and a cluster replaces its leader. */
import { stages } from '@weekend/workshop/stages';
import { expect, test } from 'vitest';
import { gradeReference, runWeekend } from '../testing/run-weekend.ts';

// `references.system.test.ts` grades them with all seeds.
test.each(stages)('the reference of $name gets 100 points with three seeds', (stage) => {
  expect(gradeReference(stage, '--seeds', '3')).toBe(100);
});

test('a real cluster elects a new leader', () => {
  expect(runWeekend('cluster', 'scenario', 'leader-down', '--lineup', 'reference')).toMatch(
    /leader-down passed: n\d became leader/,
  );
});
