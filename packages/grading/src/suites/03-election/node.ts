/** A node that only runs elections: the student's stage, a log that does not change, and no clients. */

import type { Address, Protocol } from '@weekend/protocol';
import {
  type Durable,
  type Election,
  type Entry,
  emptyKeyValueStore,
  heartbeatOnlyReplication,
  type Raft,
  raftNode,
  type Snapshots,
  type Term,
} from '@weekend/raft';
import type { Random } from '@weekend/simulator';
import { checkOwnWork } from '../raft/own-work/check-own-work.ts';
import { plainSnapshots } from '../raft/plain-snapshots.ts';
import { wellFormed } from '../raft/well-formed.ts';

/** Lets a node start with a snapshot. The node takes no snapshot and sends none. */
const snapshots: Snapshots = { ...plainSnapshots, take: () => null, sendSnapshot() {} };

export function electionNode(stage: Election, hasSnapshots = false): Protocol<Raft> {
  const election = checkOwnWork('election', stage);
  const stages = { election, replication: heartbeatOnlyReplication, keyValue: emptyKeyValueStore };
  return wellFormed(raftNode(hasSnapshots ? { ...stages, snapshots } : stages));
}

/** A log with entries of these terms. Elections ignore the commands of the entries. */
export const logOf = (terms: readonly Term[]): Entry[] => terms.map((term, i) => ({ term, command: commandAt(i + 1) }));

/** Writes and no-ops take turns, because both count in an election. */
const commandAt = (index: number): Entry['command'] =>
  index % 2 === 0
    ? { kind: 'no-op' }
    : { kind: 'write', id: { session: null, seq: index }, write: { kind: 'delete', key: 'x' } };

/** Returns a saved state with a random log for each node, as earlier leaders may have left it. */
export const randomLogs = (nodes: readonly Address[], random: Random): Record<Address, Durable> =>
  Object.fromEntries(nodes.map((node) => [node, { currentTerm: 4, votedFor: null, log: randomLog(random) }]));

function randomLog(random: Random): Entry[] {
  const terms = Array.from({ length: random.below(5) }, () => random.between(1, 4));
  return logOf(terms.sort((a, b) => a - b));
}

/** The required handlers. The others are optional. */
export const handlers = [
  'onNewerTerm',
  'onElectionTimeout',
  'onRequestVote',
  'onRequestVoteReply',
  'onLeaderHeard',
] as const satisfies readonly (keyof Election)[];
