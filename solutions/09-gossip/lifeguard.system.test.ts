/** Tests the optional milestone with a solution that leaves it out. */
import { defaultRandomOptions, runMilestone } from '@weekend/grading';
import { loadSuite } from '@weekend/grading/suites';
import { expect, test } from 'vitest';
import { gossip } from './variants/without-lifeguard.ts';

test('a solution without Lifeguard does not pass its milestone, and does not fail it', async () => {
  const milestone = (await loadSuite('gossip')).milestones.find(({ id }) => id === 'lifeguard');
  const outcome = milestone && (await runMilestone(milestone, { ...gossip }, defaultRandomOptions));
  expect(outcome?.kind).toBe('not-written');
});
