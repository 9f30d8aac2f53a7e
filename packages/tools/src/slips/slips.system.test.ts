/** Tests a seeded sample of slips. `npm run slips` tests all of them. */
import { guidedStages, mainPathStages } from '@weekend/workshop/stages';
import { expect, test } from 'vitest';
import { listSlips } from './list-slips.ts';
import { checkTargets, findMisses, measureSlips, type SlipResult } from './measure-slips.ts';

const slips = listSlips(mainPathStages, 1);

async function measure(...options: Parameters<typeof measureSlips>): Promise<SlipResult[]> {
  const results: SlipResult[] = [];
  for await (const result of measureSlips(...options)) results.push(result);
  return results;
}

test('a slip is reported in its step, with its line and its harm', {
  timeout: 600_000,
}, async () => {
  const results = await measure(slips.slice(0, 30), { reports: 10, searches: 4 });
  expect(results.filter(({ report }) => report?.showsHarm !== undefined)).toHaveLength(4);
  const unmet = checkTargets(results).filter(({ isMet }) => !isMet);
  expect(unmet, results.flatMap(findMisses).join('\n')).toEqual([]);
});

const later = guidedStages.filter((stage) => !mainPathStages.includes(stage));

test('a slip in each later stage is reported in its step, with its line', {
  timeout: 600_000,
}, async () => {
  const results: SlipResult[] = [];
  for (const stage of later) {
    let reports = 0;
    // A slip that is harmless, or that the compiler finds, has no report.
    for await (const result of measureSlips(listSlips([stage], 1), { reports: 3, searches: 0 })) {
      results.push(result);
      if (result.report && ++reports === 3) break;
    }
    expect(reports, stage.name).toBe(3);
  }
  const unmet = checkTargets(results).filter(({ isMet }) => !isMet);
  expect(unmet, results.flatMap(findMisses).join('\n')).toEqual([]);
});

const brokenInstructions = [
  ['02 step-1 · successor · operator · (known?.time ?? 0) + 1 → (known?.time ?? 0) - 1', 'failure'],
  ['03 step-2 · onElectionTimeout · empty · [state.me] → []', 'note'],
  ["03 step-2 · onElectionTimeout · condition · state.role.kind === 'leader' → false", 'note'],
  ['04 step-1 · onElected · off by one · 1 → 2', 'note'],
  ['04 step-2 · onAppendEntries · left out · world.save', 'failure'],
  ['04 step-4 · sendEntries · clause · state.role.nextIndex[peer] ?? 1 → 1', 'note'],
  ['04 step-5 · onAppendEntriesReply · left out · state.role.matchIndex', 'note'],
  ['05 step-4 · onElected · left out', 'note'],
  ['06 step-1 · open · off by one · 1 → 2', 'note'],
  ['06 step-1 · save · await', 'note'],
  ['07 step-1 · take · clause · state.snapshot?.lastIndex ?? 0 → 0', 'note'],
  ['07 step-1 · take · clause · termAt(state.log, lastIndex) ?? 0 → 0', 'note'],
  ['07 step-5 · onInstallSnapshot · fields swapped · term, lastIndex →', 'failure'],
  ['09 step-1 · onAck · condition · state.probe?.sequence === sequence → true', 'note'],
  ['09 step-2 · onIndirectPing · operator · state.sequence += 1', 'note'],
  ['09 step-4 · onUpdate · empty · [from] → []', 'note'],
  ['09 step-6 · spread · off by one · 0 → 1', 'note'],
  ['11 step-3 · split · left out · ...random', 'note'],
] as const;

test('a step reports a broken instruction that its milestones do not need', { timeout: 600_000 }, async () => {
  const all = [...slips, ...listSlips(later, 1)];
  const chosen = brokenInstructions.flatMap(([name]) => all.find((each) => each.name.startsWith(name)) ?? []);
  const results = await measure(chosen, { reports: 0, searches: 0 });
  expect(results.map(({ verdict }) => verdict)).toEqual(brokenInstructions.map(([, verdict]) => verdict));
});
