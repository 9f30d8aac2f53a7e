/**
 * Checks the election stage with the explorer: the reference solution is correct in every reachable state, and every
 * mutant that breaks safety is found.
 */
import { readdirSync } from 'node:fs';
import { type Election, formatRaft, type Raft } from '@weekend/raft';
import { formatTranscript } from '@weekend/trace-view/text';
import { describe, expect, test } from 'vitest';
import { type Cluster, explore, type Run } from '../src/index.ts';
import { electing, electingAfterASplitVote, electingByLogs, loadElection, mutantFile, solutions } from './raft.ts';

/** The options of the searches that look for mistakes. The fastest search comes first. */
const optionFactories = [
  electingAfterASplitVote,
  electingByLogs,
  (stage: Election) => ({ ...electing(stage, 4, 1), crashes: 0 }),
  (stage: Election) => electing(stage),
];

test('the reference is correct in every state of three nodes, up to term 2 and with one crash', async () => {
  const options: ReturnType<typeof electing> = {
    ...electing(await loadElection('election.ts')),
    goals: [
      { name: 'a leader of term 2 and one of term 1 at once', reached: (nodes) => leaders(nodes).join() === '1,2' },
      { name: 'all have heard the leader of term 2', reached: (nodes) => followers(nodes) === 2 },
      {
        name: 'one is down while another leads',
        reached: (nodes) => Object.values(nodes).includes(undefined) && leaders(nodes).length === 1,
      },
    ],
  };
  const verdict = explore(options);
  expect(verdict).toMatchObject({ kind: 'exhausted', states: 74_394, transitions: 801_561 });
  expect(verdict.kind === 'exhausted' && verdict.goals.map(({ reached }) => reached)).toEqual([true, true, true]);
});

/** Returns the run of the first search that finds a problem. */
function find(stage: Election): Run<Raft> | undefined {
  for (const options of optionFactories) {
    const verdict = explore({ ...options(stage), budget: { states: 100_000 } });
    if ('run' in verdict) return verdict.run;
  }
  return undefined;
}

const states = (nodes: Cluster<Raft>) => Object.values(nodes).flatMap((state) => state ?? []);

/** Returns the terms of all current leaders. */
const leaders = (nodes: Cluster<Raft>) =>
  states(nodes)
    .flatMap(({ role, currentTerm }) => (role.kind === 'leader' ? [currentTerm] : []))
    .sort();

const followers = (nodes: Cluster<Raft>) =>
  states(nodes).filter(({ role, currentTerm }) => currentTerm === 2 && role.kind === 'follower' && role.leader).length;

describe('a safety mutant is found, with a run of at most twenty steps and lines:', () => {
  // The label with which the title of the test begins, and the name of the mutant. Mutants with the label `contract`
  // break the contract for handlers.
  const mutants = [
    ['E01 ', 'votes-for-whoever-asks'],
    ['E01 ', 'never-notes-its-vote'],
    ['E03 ', 'forgets-its-vote-in-a-crash'],
    ['E04 ', 'forgets-its-term-in-a-crash'],
    ['E06 ', 'candidate-keeps-its-vote-free'],
    ['E07 ', 'leader-heard-frees-the-vote'],
    ['E10 ', 'counts-votes-of-older-terms'],
    ['E11 ', 'counts-answers-not-voters'],
    ['E12 ', 'carries-votes-into-the-next-election'],
    ['E13 ', 'half-is-a-majority'],
    ['E17 ', 'does-not-compare-logs'],
    ['E17 ', 'compares-the-wrong-term'],
    ['E18 ', 'compares-lengths-only'],
    ['E18 ', 'one-of-two-comparisons-is-enough'],
    ['E22 ', 'refuses-only-what-is-older-and-shorter'],
    ['E36 ', 'pre-vote-takes-the-vote'],
    ['', 'loses-its-vote-as-it-boots'],
    ['', 'newer-term-empties-the-log'],
    ['', 'saves-nothing'],
    ['', 'saves-the-vote-in-the-next-turn'],
    ['contract: ', 'counts-votes-outside-its-state'],
    ['contract: ', 'keeps-a-set-in-its-state'],
    ['contract: ', 'one-candidate-object-for-all'],
    ['contract: ', 'one-follower-object-for-all'],
    ['contract: ', 'rolls-its-own-dice'],
  ];

  test.each(mutants)('%s%s', async (_row, name) => {
    const stage = await loadElection(mutantFile('03-election', name));
    const run = find(stage);
    expect(run?.steps).toBeLessThanOrEqual(20);
    expect(run && formatTranscript(run.trace, formatRaft).length).toBeLessThanOrEqual(20);
  });
});

describe('unusual but correct solutions are accepted:', () => {
  const variants = readdirSync(new URL('03-election/variants/', solutions));

  test.each(variants)('%s', async (file) => {
    const stage = await loadElection(`variants/${file}`);
    const verdicts = optionFactories.map((options) => explore({ ...options(stage), budget: { states: 10_000 } }));
    for (const { kind } of verdicts) expect(['exhausted', 'budget-spent']).toContain(kind);
  });
});
