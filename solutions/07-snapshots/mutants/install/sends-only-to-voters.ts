/** Sends no snapshot to a learner, so a node that is added after a compaction never gets the data. */
import { membersAt, type Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,

  sendSnapshot(state, peer, world) {
    if (membersAt(state).members.voters.includes(peer)) reference.sendSnapshot(state, peer, world);
  },
};
