/** A node with the student's key-value store, and with simple reference solutions for election and replication. */

import type { Address, Protocol } from '@weekend/protocol';
import {
  findMissingFeatures,
  type KeyValue,
  type KvFeature,
  type MissingFeatures,
  type Raft,
  raftNode,
} from '@weekend/raft';
import { StageError } from '../../stage-errors.ts';
import type { OtherStages } from '../raft/other-stages.ts';
import { checkOwnWork } from '../raft/own-work/check-own-work.ts';
import { plainElection } from '../raft/plain-election.ts';
import { plainMembership } from '../raft/plain-membership.ts';
import { plainReplication } from '../raft/plain-replication.ts';
import { wellFormed } from '../raft/well-formed.ts';

/**
 * The stages that a node in a scenario needs besides the key-value store. `--lineup` can replace them only in random
 * runs.
 */
const others = { election: plainElection, replication: plainReplication };

/** `voters`: the first members, if the members can change. */
export function storeNode(keyValue: KeyValue, beside: OtherStages = {}, voters?: readonly Address[]): Protocol<Raft> {
  const stages = { ...others, ...beside, keyValue: checkOwnWork('keyValue', keyValue) };
  return wellFormed(voters ? raftNode({ ...stages, membership: plainMembership }, { voters }) : raftNode(stages));
}

/** Returns a replication whose leader becomes a follower at a heartbeat, if `isDue` returns true. */
export const replicationThatStepsDown = (isDue: () => boolean): typeof plainReplication => ({
  ...plainReplication,
  sendEntries(state, peer, world) {
    if (isDue()) state.role = { kind: 'follower', leader: null };
    else plainReplication.sendEntries(state, peer, world);
  },
});

/**
 * `checkHandlers` runs every handler twice and copies the whole state. That takes two thirds of the time, so only the
 * first of five random scenarios uses it.
 */
export const inspectEvery = 5;

/** What a milestone needs from a stage. */
export interface Needs {
  /** The handlers that must be written. The others may be missing. */
  handlers: readonly (keyof KeyValue & string)[];
  /** The features that the milestone uses even if the stage leaves them out. */
  tested?: readonly KvFeature[];
}

export const forWrites: Needs = { handlers: ['onRequest', 'apply'] };

export const forSteppingDown: Needs = { handlers: [...forWrites.handlers, 'onDeposed'] };

export const forNewLeaders: Needs = {
  handlers: [...forWrites.handlers, 'onElected', 'onConfirmLeader', 'onConfirmLeaderReply', 'onConfirmTimeout'],
};

export const forReads: Needs = { handlers: [...forNewLeaders.handlers, 'onDeposed'] };

/**
 * Returns the features that a milestone avoids, because the stage leaves them out. The milestone always uses those in
 * `tested`. If the stage calls `notWritten` for one of them, the milestone ends as not written.
 */
export function avoidedFeatures(stage: KeyValue, { tested = [] }: Needs): MissingFeatures {
  const missing = new Map(findMissingFeatures(stage));
  for (const feature of tested) {
    const notWritten = missing.get(feature);
    if (notWritten) throw new StageError(notWritten);
    missing.delete(feature);
  }
  return missing;
}
