/** An example of a test for your own code: the only node of a cluster adds a second one. Change it and add more. */
import { NotWritten } from '@weekend/protocol';
import {
  type Election,
  emptyKeyValueStore,
  heartbeatOnlyReplication,
  membersAt,
  type Raft,
  raftNode,
  replaceAfter,
} from '@weekend/raft';
import { simulate } from '@weekend/simulator';
import { expect, test } from 'vitest';
import { membership } from './membership.ts';

console.info('Examples give no points. The graded tests are in graded.test.ts.');

/** n1 becomes leader at once. */
const n1Leads: Election = {
  onNewerTerm() {},
  onElectionTimeout(state) {
    if (state.me !== 'n1' || state.role.kind === 'leader') return;
    state.currentTerm = 1;
    state.role = { kind: 'leader', nextIndex: {}, matchIndex: {} };
  },
  onRequestVote() {},
  onRequestVoteReply() {},
  onLeaderHeard() {},
};

/** The nodes of a cluster that starts with n1. They run your stage. */
const node = raftNode(
  {
    election: n1Leads,
    replication: {
      ...heartbeatOnlyReplication,
      onCommand(state, command, world) {
        world.save({ log: replaceAfter(state.log, state.log.length, [{ term: 1, command }]) });
        state.commitIndex = state.log.length;
        return state.commitIndex;
      },
    },
    keyValue: {
      ...emptyKeyValueStore,
      onElected(_state, _world, propose) {
        propose({ kind: 'no-op' });
      },
    },
    membership,
  },
  { voters: ['n1'] },
);

test('a new node is a learner at first', ({ skip }) => {
  try {
    const sim = simulate<Raft>({ seed: 1, nodes: { n1: node, n2: node } });
    sim.fire('n1', 'election');
    sim.inject('operator', 'n1', { kind: 'ChangeMembers', change: 'add', node: 'n2', version: 0 });
    sim.run({ until: 20 });
    if (sim.failure) throw sim.failure.error;
    const state = sim.state('n1');
    expect(state && membersAt(state).members).toEqual({ version: 1, voters: ['n1'], learners: ['n2'] });
  } catch (error) {
    if (!(error instanceof NotWritten)) throw error;
    console.warn(`Skipped, because a function is ${error.message}`);
    skip(error.message);
  }
});
