import { expect, test } from 'vitest';
import { planOf } from './plan.ts';
import { planForLineup } from './plan-for-lineup.ts';
import { referenceLineup } from './reference-lineup.ts';

test('only the reference solutions run the probe of the provided code', () => {
  const plans = [1, 2, 3, 4, 5, 6].map(planOf);
  expect(plans.flatMap(({ probes }) => probes)).toContain('members');
  for (const plan of plans) {
    expect(planForLineup(plan.seed, { ...referenceLineup })).toEqual(plan);
    const { probes } = planForLineup(plan.seed, { ...referenceLineup, election: 'mine.ts' });
    expect(probes).toEqual(plan.probes.filter((probe) => probe !== 'members'));
  }
});
