/** The suites run a student's stage beside these stages. A mistake in one of them would be blamed on the student. */
import { expect, test } from 'vitest';
import { loadSuite } from '../../load-suite.ts';
import { runMilestone } from '../../run-milestone.ts';
import { plainMembership } from './plain-membership.ts';
import { plainSnapshots } from './plain-snapshots.ts';

test.each([
  ['snapshots', plainSnapshots],
  ['membership', plainMembership],
])('the plain stage %s passes its own suite', async (name, stage) => {
  const { milestones } = await loadSuite(name);
  for (const milestone of milestones)
    expect(await runMilestone(milestone, { ...stage }, { seed: 1, seeds: 10 }), milestone.id).toEqual({
      kind: 'passed',
    });
});
