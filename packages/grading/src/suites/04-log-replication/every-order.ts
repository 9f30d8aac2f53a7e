/** Explores the shortest orders of events after a dangerous state of a cluster. The search stops at its budget, so longer orders stay unchecked. */
import type { NodeStart } from '@weekend/explorer';
import { ContractViolation, copyPlainData, type Protocol } from '@weekend/protocol';
import {
  bootedState,
  leaderCompleteness,
  noPast,
  type Past,
  type Raft,
  type Replication,
  stateMachineSafety,
} from '@weekend/raft';
import { everyOrder, searchOnly } from '../../exhaustive.ts';
import { StageError } from '../../stage-errors.ts';
import type { RuleViolation } from '../../suite.ts';
import { property } from '../raft/check.ts';
import { formatRun } from '../raft/format-run.ts';
import { logOf } from './entries.ts';
import { createRequest } from './recording-client.ts';
import { handlersOf, replicationNode, runReplicationScenarios } from './test-nodes.ts';

/**
 * Figure 8 (c): s1 leads term 4. Its entry of term 2 has just reached s3, so that three of five nodes store it, and the
 * reply of s3 is on its way. s5 has an entry of term 3 and has crashed. After its restart, s5 starts an election, and
 * no other node does. The state of s1 comes from the student's own handlers, so it can contain additional fields.
 */
export const figure8 = (stage: Replication): RuleViolation | undefined => {
  const logs = { s1: [1, 2, 4], s2: [1, 2], s3: [1, 2], s4: [1], s5: [1, 3] };
  const nodes = Object.keys(logs);
  let s1: NodeStart<Raft> | undefined;
  const broken = runReplicationScenarios(stage, handlersOf.leader, [
    (testNodes) => {
      const leader = testNodes.leader(nodes, { term: 3, log: logs.s1.slice(0, 2) });
      leader.hears('c1', createRequest('a'));
      for (const [peer, matchIndex] of Object.entries({ s2: 2, s3: 1, s4: 1 }))
        leader.hears(peer, { kind: 'AppendEntriesReply', term: 4, success: true, matchIndex });
      s1 = { saved: copyPlainData(leader.disk), state: copyPlainData(leader.state), timers: [] };
    },
  ]);
  if (broken || !s1) return broken;
  const follower = (me: keyof typeof logs): NodeStart<Raft> => {
    const saved = { currentTerm: 4, votedFor: 's1', log: logOf(logs[me]) };
    const peers = nodes.filter((node) => node !== me);
    return { saved, state: { ...bootedState(me, peers, saved), role: { kind: 'follower', leader: 's1' } }, timers: [] };
  };
  const start = {
    nodes: {
      s2: follower('s2'),
      s3: follower('s3'),
      s4: follower('s4'),
      s1,
      s5: { down: true, saved: { currentTerm: 3, votedFor: 's5', log: logOf(logs.s5) } },
    },
    packets: [
      { from: 's3', to: 's1', message: { kind: 'AppendEntriesReply' as const, term: 4, success: true, matchIndex: 2 } },
    ],
  };
  const search = (node: Protocol<Raft>) => {
    const question = {
      budget: searchOnly,
      nodes: Object.fromEntries(nodes.map((each) => [each, node])),
      past: noPast(),
      invariants,
      start,
    };
    return everyOrder<Raft, Past>({ ...question, within: ({ currentTerm }) => currentTerm <= 5 }, formatRun);
  };
  try {
    return search(replicationNode(stage));
  } catch (error) {
    // Sorting makes the search three times slower, so only the second attempt sorts.
    if (!(error instanceof StageError && error.cause instanceof ContractViolation)) throw error;
    return search(withSortedKeys(replicationNode(stage)));
  }
};

/** The explorer rejects a handler that depends on the order of keys, as `JSON.stringify` does. In this stage, that is harmless. */
const withSortedKeys = (node: Protocol<Raft>): Protocol<Raft> => ({
  ...node,
  onMessage: (state, from, message, world) => node.onMessage(sortKeys(state), from, sortKeys(message), world),
  onTimer: (state, timer, world) => node.onTimer(sortKeys(state), timer, world),
});

/** Sorts in place, because a copy would hide an object that is also stored outside the state. */
function sortKeys<Data>(data: Data): Data {
  if (typeof data !== 'object' || data === null) return data;
  for (const [key, value] of Object.entries(data).sort(([a], [b]) => (a < b ? -1 : 1))) {
    Reflect.deleteProperty(data, key);
    Reflect.set(data, key, sortKeys(value));
  }
  return data;
}

const invariants = [property(leaderCompleteness), property(stateMachineSafety)];
