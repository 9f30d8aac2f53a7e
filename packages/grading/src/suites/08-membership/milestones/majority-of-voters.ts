/**
 * Dissertation §4.1, §4.2.2: tests that only voters count, and that a leader that is not a voter does not count itself.
 */
import { type Address, copyPlainData } from '@weekend/protocol';
import type { Index, Members } from '@weekend/raft';
import { Random } from '@weekend/simulator';
import { check } from '../check.ts';
import { describeMajority } from '../describe-step.ts';
import { acknowledge, lead, logOf, members, type TestCase, testOf, write } from '../test-nodes.ts';

// n1 must become and stay the leader even if it is not a voter, because `majorityIndex` is called only on a leader.
const ours = { onMembersCommitted: () => undefined, canStartElection: () => true };

function scenarios(): TestCase[] {
  const drawn = randomCases();
  const early = cases.map((each) => ({ ...each, compacted: 1 }));
  // A minority is often behind these snapshots.
  const late = [...cases, ...drawn.slice(30)].map((each) => ({
    ...each,
    compacted: Math.min(each.expected, (each.length ?? 8) - 3),
  }));
  return [...cases, ...drawn.slice(0, 30), ...early, ...late].map(counts);
}

export const majorityOfVoters = testOf(['members', 'majorityIndex'], scenarios, ours, describeMajority);

interface Case {
  voters: readonly Address[];
  learners?: readonly Address[];
  /** The number of entries that each node stores. */
  stored: Readonly<Record<Address, Index>>;
  /** The length of n1's log. Default: 8. */
  length?: number;
  /** The last index of n1's snapshot. */
  compacted?: Index;
  expected: Index;
}

const cases: readonly Case[] = [
  { voters: ['n1'], stored: {}, expected: 8 },
  { voters: ['n1', 'n2'], stored: { n2: 5 }, expected: 5 },
  { voters: ['n1', 'n2', 'n3'], stored: { n2: 3, n3: 6 }, expected: 6 },
  { voters: ['n1', 'n2', 'n3'], learners: ['n4', 'n5'], stored: { n2: 4, n3: 2, n4: 8, n5: 8 }, expected: 4 },
  { voters: ['n1', 'n2', 'n3', 'n4'], stored: { n2: 7, n3: 5, n4: 3 }, expected: 5 },
  { voters: ['n1', 'n2', 'n3', 'n4', 'n5'], stored: { n2: 7, n3: 1, n4: 6 }, expected: 6 },
  // n1 leads until its removal is committed.
  { voters: ['n2', 'n3'], stored: { n2: 7, n3: 2 }, expected: 2 },
  { voters: ['n2', 'n3', 'n4'], stored: { n2: 7, n3: 5 }, expected: 5 },
  { voters: ['n2'], stored: { n2: 4 }, expected: 4 },
];

/** Clusters of one to seven voters, with or without n1. Often, several of them store the same number of entries. */
const randomCases = (): Case[] =>
  Array.from({ length: 50 }, (_, i) => {
    const random = new Random(i, 'majority');
    const length = random.between(8, 14);
    const others = ['n2', 'n3', 'n4', 'n5', 'n6', 'n7', 'n8'].slice(0, random.between(1, 7));
    const voters = others.length === 7 || random.happens(0.4) ? others : ['n1', ...others];
    const drawIndex = () => (random.happens(0.25) ? 0 : random.between(length - 7, length));
    const stored = Object.fromEntries(others.map((name) => [name, drawIndex()]));
    const sorted = voters.map((name) => stored[name] ?? length).sort((a, b) => b - a);
    return { length, voters, stored, expected: sorted[Math.floor(sorted.length / 2)] as Index };
  });

const counts =
  ({ voters, learners = [], stored, length = 8, compacted, expected }: Case): TestCase =>
  (start, stage) => {
    // A node cannot become the leader after it has committed its own removal.
    const changes: Record<Index, Members> =
      compacted && !voters.includes('n1')
        ? { 1: members(1, ['n1', ...voters]), [length - 2]: members(2, voters) }
        : { 2: members(1, voters, learners) };
    const node = lead(start(logOf(Array(length - 2).fill(1), changes), 'n1', compacted));
    write(node);
    for (const [name, index] of Object.entries(stored)) acknowledge(node, [name], index);
    const found = node.runInLastEvent(() => stage.majorityIndex(copyPlainData(node.state)));
    check(found === expected, 'wrong-majority', {
      node: 'n1',
      length,
      voters,
      learners,
      stored,
      found: found ?? null,
      expected,
    });
  };
