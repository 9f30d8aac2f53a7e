/** Gives a note if `save` changes its argument. It passes frozen data, because a change in a sandbox does not reach the suite. */
import type { LogStore, Saved } from '@weekend/log-store';
import { type Changes, copyPlainData } from '@weekend/protocol';
import type { MilestoneTest } from '../../suite.ts';
import { check } from './check.ts';
import { entry, tail } from './save-sequences.ts';
import { passes, type ScenarioStep } from './scenario.ts';

/** Returns a test that also looks for this mistake if the milestone passes. */
export const withArgumentNote =
  (test: MilestoneTest<LogStore>): MilestoneTest<LogStore> =>
  async (...given) => {
    const violation = await test(...given);
    if (violation) return violation;
    const accepts = (changes: Changes<Saved>): Promise<boolean> => passes([saves(changes)], ...given);
    const needsChange = !(await accepts(freezeAll(copyPlainData(sample)))) && (await accepts(sample));
    check(!needsChange, 'argument-changed');
    return undefined;
  };

const sample: Changes<Saved> = {
  currentTerm: 1,
  votedFor: undefined,
  leader: null,
  peers: ['n1', 'n2'],
  ...tail(0, entry(1, 'a')),
};

const saves =
  (changes: Changes<Saved>): ScenarioStep =>
  async (scenario) =>
    (await scenario.open()).saveOneByOne(changes);

function freezeAll<T>(value: T): T {
  if (typeof value === 'object' && value !== null) for (const part of Object.values(value)) freezeAll(part);
  return Object.freeze(value);
}
