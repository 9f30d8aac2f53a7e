/** Keeps its own members if they have the version of those in the snapshot. They can be from a deleted entry (Figure 13). */
import { membersAt, type Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,

  onInstallSnapshot(state, from, message, world) {
    const { members } = membersAt(state);
    const isSame = members.version === message.snapshot.members.version;
    const snapshot = isSame ? { ...message.snapshot, members } : message.snapshot;
    reference.onInstallSnapshot(state, from, { ...message, snapshot }, world);
  },
};
