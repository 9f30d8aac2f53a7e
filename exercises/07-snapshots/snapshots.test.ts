/** An example of a test for your own code: one node applies a few entries and compacts its log. Change it and add more. */
import { NotWritten } from '@weekend/protocol';
import {
  type Election,
  emptyKeyValueStore,
  heartbeatOnlyReplication,
  type KeyValue,
  type Raft,
  raftNode,
  replaceAfter,
} from '@weekend/raft';
import { simulate } from '@weekend/simulator';
import { expect, test } from 'vitest';
import { snapshots } from './snapshots.ts';

console.info('Examples give no points. The graded tests are in graded.test.ts.');

/** The only node of a cluster becomes leader at once. */
const leadsAlone: Election = {
  onNewerTerm() {},
  onElectionTimeout(state) {
    if (state.role.kind === 'leader') return;
    state.currentTerm = 1;
    state.role = { kind: 'leader', nextIndex: {}, matchIndex: {} };
  },
  onRequestVote() {},
  onRequestVoteReply() {},
  onLeaderHeard() {},
};

/** A key-value stage that stores only the last written value. */
const oneValue: KeyValue = {
  ...emptyKeyValueStore,
  onRequest(_state, _from, { id, ask }, _world, propose) {
    if (ask.kind === 'put') propose({ kind: 'write', id, write: ask });
  },
  apply(state, { command }, index) {
    if (command.kind !== 'write' || command.write.kind !== 'put') return;
    const { key, value, flags } = command.write;
    state.kv.machine.pairs = [{ key, value, flags, createIndex: index, modifyIndex: index }];
  },
};

/** A node with your stage. It takes a snapshot about every three entries. */
const node = raftNode(
  {
    election: leadsAlone,
    replication: {
      ...heartbeatOnlyReplication,
      onCommand(state, command, world) {
        world.save({ log: replaceAfter(state.log, state.log.length, [{ term: 1, command }]) });
        state.commitIndex = state.log.length;
        return state.commitIndex;
      },
    },
    keyValue: oneValue,
    snapshots,
  },
  { compactAfter: 3 },
);

test('a node compacts its log and restarts from the snapshot', ({ skip }) => {
  try {
    const sim = simulate<Raft>({ seed: 1, nodes: { n1: node } });
    sim.fire('n1', 'election');
    const values = ['a', 'b', 'c', 'd', 'e', 'f', 'g'];
    for (const value of values) {
      const id = { session: null, seq: 1 };
      sim.inject('client', 'n1', { kind: 'Request', id, ask: { kind: 'put', key: 'k', value, flags: 0 } });
      sim.run({ until: sim.now + 20 });
    }
    if (sim.failure) throw sim.failure.error;
    expect(sim.disk('n1').snapshot).toMatchObject({ lastTerm: 1 });
    const lastIndex = sim.disk('n1').snapshot?.lastIndex ?? 0;
    expect(sim.disk('n1').log).toHaveLength(values.length - lastIndex);

    sim.crash('n1');
    sim.restart('n1');
    expect(sim.state('n1')?.kv.machine.pairs).toMatchObject([{ key: 'k', value: values[lastIndex - 1] }]);
  } catch (error) {
    if (!(error instanceof NotWritten)) throw error;
    console.warn(`Skipped, because a function is ${error.message}`);
    skip(error.message);
  }
});
