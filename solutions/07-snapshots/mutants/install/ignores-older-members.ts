/** Ignores a snapshot with older members. A former leader with an uncommitted change never catches up. */
import { membersAt, type Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,

  onInstallSnapshot(state, from, message, world) {
    const { members, lastIndex } = message.snapshot;
    if (members.version >= membersAt(state).members.version || lastIndex <= state.log.length)
      reference.onInstallSnapshot(state, from, message, world);
  },
};
