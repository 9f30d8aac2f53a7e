/** Tests the guided runs with two-phase commit on five nodes, where a bare majority achieves nothing. */
import type { Address, Protocol, Shape, World } from '@weekend/protocol';
import { expect, test } from 'vitest';
import { type CheckResult, checkProtocol } from '../check-protocol.ts';

interface Commit extends Shape {
  State: Commit['Durable'] & { peers: readonly Address[]; votes: Address[]; isOpen: boolean };
  Message: { kind: 'Begin' | 'Prepare' | 'Yes' | 'Ask' | 'Commit' | 'Abort'; round: number };
  /** `decisions` has the result of each round. */
  Durable: { round: number; decisions: Record<number, 'Commit' | 'Abort'> };
}

const mistakes = [
  'does not save a commit',
  'counts a vote of an old round',
  'does not wait for the last vote',
  'aborts after a commit',
] as const;
type Mistake = (typeof mistakes)[number];

function createCommit(mistake?: Mistake): Protocol<Commit> {
  function decide(state: Commit['State'], kind: 'Commit' | 'Abort', round: number, world: World<Commit>): void {
    state.decisions[round] = kind;
    if (mistake !== 'does not save a commit') world.save({ decisions: state.decisions });
    for (const peer of state.peers) world.send(peer, { kind, round });
  }

  function countVote(state: Commit['State'], from: Address, round: number, world: World<Commit>): void {
    if (!state.isOpen || state.decisions[state.round] || state.votes.includes(from)) return;
    if (round !== state.round && mistake !== 'counts a vote of an old round') return;
    state.votes.push(from);
    const needed = state.peers.length - (mistake === 'does not wait for the last vote' ? 1 : 0);
    if (state.votes.length === needed) decide(state, 'Commit', state.round, world);
  }

  function begin(state: Commit['State'], world: World<Commit>): void {
    Object.assign(state, { round: state.round + 1, votes: [], isOpen: true });
    world.save({ round: state.round });
    for (const peer of state.peers) world.send(peer, { kind: 'Prepare', round: state.round });
  }

  return {
    start: (_me, peers, { round = 0, decisions = {} }) => ({ peers, round, decisions, votes: [], isOpen: false }),
    onMessage(state, from, { kind, round }, world) {
      const known = mistake === 'aborts after a commit' && round < state.round ? undefined : state.decisions[round];
      if (kind === 'Begin') begin(state, world);
      else if (kind === 'Yes') countVote(state, from, round, world);
      else if (kind === 'Ask') decide(state, known ?? 'Abort', round, world);
      else if (kind === 'Prepare') {
        state.round = round;
        world.send(from, { kind: 'Yes', round });
        world.setTimer('ask', 100);
      } else state.decisions[round] = kind;
    },
    onTimer({ round, decisions }, _timer, world) {
      if (!decisions[round]) world.send('n1', { kind: 'Ask', round });
    },
  };
}

const check = (node: Protocol<Commit>): CheckResult =>
  checkProtocol<Commit, { results: Record<number, string>; votes: Record<string, true> }>({
    nodes: { n1: node, n2: node, n3: node, n4: node, n5: node },
    injections: [{ from: 'client', to: 'n1', message: { kind: 'Begin', round: 0 }, times: 2 }],
    crashes: 1,
    // Only the guided runs can find a mistake.
    budget: { states: 0, runs: 0, steps: 400_000 },
    past: { results: {}, votes: {} },
    goals: [{ name: 'a second commit', isReached: ({ state }) => state?.decisions[2] === 'Commit' }],
    invariants: [
      {
        name: 'Atomicity',
        check({ node, sends }, { results, votes }) {
          const { kind, round = 0 } = sends[0]?.message ?? {};
          if (kind === 'Yes') votes[`${node} ${round}`] = true;
          if (kind !== 'Commit' && kind !== 'Abort') return undefined;
          if (kind === 'Commit' && sends.some(({ to }) => !votes[`${to} ${round}`])) return 'a vote is missing';
          results[round] ??= kind;
          return results[round] === kind ? undefined : 'two results';
        },
      },
    ],
  });

test('a correct two-phase commit passes', () => {
  expect(check(createCommit()).checked).toBe('a sample');
});

test.each(mistakes)('a coordinator that %s fails in a short run', (mistake) => {
  expect(() => check(createCommit(mistake))).toThrow(/^Atomicity: .*(\n.*){5,25}$/);
});
