/**
 * Two examples of tests for your own code: one follower that a script controls, and a small cluster with your election.
 * Change them and add more.
 */
import { NotWritten } from '@weekend/protocol';
import { type Election, type Entry, emptyKeyValueStore, type Raft, raftNode } from '@weekend/raft';
import { simulate } from '@weekend/simulator';
import { expect, test } from 'vitest';
import { logReplication } from './log-replication.ts';

console.info('Examples give no points. The graded tests are in graded.test.ts.');

/**
 * n1 is the leader of term 1, and there are no other elections. You can use your own election here when it is written.
 */
const n1Leads: Election = {
  onNewerTerm(state, term) {
    state.currentTerm = term;
  },
  onElectionTimeout(state) {
    if (state.me !== 'n1' || state.role.kind === 'leader') return;
    state.currentTerm = 1;
    state.role = { kind: 'leader', nextIndex: {}, matchIndex: {} };
  },
  onRequestVote() {},
  onRequestVoteReply() {},
  onLeaderHeard() {},
};

/** A node with your stage. This file is the only client: it sends a `Request`. */
const node = raftNode({
  election: n1Leads,
  replication: logReplication,
  keyValue: {
    ...emptyKeyValueStore,
    onRequest(_state, _from, { id, ask }, _world, propose) {
      if (ask.kind === 'put') propose({ kind: 'write', id, write: ask });
    },
  },
});

example('a follower appends matching entries and replies with `matchIndex`', () => {
  // With `by hand`, messages arrive and timers fire only when this script says so.
  const sim = simulate<Raft>({ seed: 1, nodes: { n1: node, n2: node }, network: 'by hand' });
  const entries: Entry[] = [{ term: 1, command: { kind: 'no-op' } }];
  const message = sim.inject('n1', 'n2', {
    kind: 'AppendEntries',
    term: 1,
    leaderId: 'n1',
    prevLogIndex: 0,
    prevLogTerm: 0,
    entries,
    leaderCommit: 0,
  });

  sim.deliver(message);

  if (sim.failure) throw sim.failure.error;
  expect(sim.state('n2')?.log).toEqual(entries);
  expect(sim.disk('n2').log).toEqual(entries);
  expect(sim.packets.find(({ message }) => message.kind === 'AppendEntriesReply')).toMatchObject({
    to: 'n1',
    message: { term: 1, success: true, matchIndex: 1 },
  });
});

example('a client’s command is committed on three nodes', () => {
  const sim = simulate<Raft>({ seed: 1, nodes: { n1: node, n2: node, n3: node } });
  const id = { session: null, seq: 1 };

  sim.fire('n1', 'election');
  sim.inject('client', 'n1', { kind: 'Request', id, ask: { kind: 'put', key: 'k', value: 'v', flags: 0 } });
  sim.run({ until: 1000 });

  if (sim.failure) throw sim.failure.error;
  // A new leader may also append a no-op.
  const log = sim.state('n1')?.log ?? [];
  expect(log.filter(({ command }) => command.kind === 'write')).toHaveLength(1);
  for (const name of sim.nodes)
    expect(sim.state(name)).toMatchObject({ commitIndex: log.length, lastApplied: log.length });
});

/** Runs an example. If it needs a handler that is not written yet, the test is skipped and names this handler. */
function example(name: string, body: () => void): void {
  test(name, ({ skip }) => {
    try {
      body();
    } catch (error) {
      if (!(error instanceof NotWritten)) throw error;
      console.warn(`Skipped, because a function is ${error.message}`);
      skip(error.message);
    }
  });
}
