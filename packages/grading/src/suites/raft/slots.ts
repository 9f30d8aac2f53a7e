/** The names under which `raftNode` expects the Raft stages. */
import type { Stages } from '@weekend/raft';

export const raftSlots = {
  election: 'election',
  'log-replication': 'replication',
  'kv-store': 'keyValue',
  snapshots: 'snapshots',
  membership: 'membership',
} as const satisfies Record<string, keyof Stages>;

/** Returns undefined for a stage that is not a part of Raft. */
export const findRaftSlot = (stage: string): keyof Stages | undefined => Reflect.get(raftSlots, stage);
