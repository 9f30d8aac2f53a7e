/** The clusters that lose their power: three voters, or one voter with two learners. */
import type { Address, Protocol } from '@weekend/protocol';
import { type Durable, type Raft, raftNode, type Stages } from '@weekend/raft';
import { mergeFirstTurns } from './merge-first-turns.ts';

export interface Setup {
  protocolOf(id: Address): Protocol<Raft>;
  /** What each node has on its disk at the beginning. */
  saved: Partial<Durable>;
  /**
   * For each power failure, one of these nodes is chosen. It usually keeps its power while the other two nodes lose it.
   */
  sparable: readonly Address[];
}

export const ids = ['n1', 'n2', 'n3'];

export function threeVoters({ election, replication, keyValue }: Stages): Setup {
  const protocol = raftNode({ election, replication, keyValue });
  return { protocolOf: () => protocol, saved: {}, sparable: ids };
}

/**
 * A voter without other voters becomes leader before its new term is durable. It can still lose entries that its learners have
 * already stored.
 */
export function oneVoter({ election, replication, keyValue, membership }: Stages): Setup {
  if (!membership) throw new Error('Cannot simulate one voter: the stage membership is missing');
  const [voter = '', ...learners] = ids;
  const protocol = raftNode(
    { election, replication, keyValue, membership: { ...membership, onLearnerProgress: () => undefined } },
    { voters: [voter] },
  );
  const members = { version: 1, voters: [voter], learners };
  return {
    protocolOf: (id) => (id === voter ? mergeFirstTurns(protocol, learners) : protocol),
    saved: { currentTerm: 1, votedFor: null, log: [{ term: 1, command: { kind: 'no-op', members } }] },
    sparable: learners,
  };
}
