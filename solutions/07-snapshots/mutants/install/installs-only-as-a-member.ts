/** Ignores a snapshot until its own log names it as a member, so a new node never catches up (§7). */
import { membersAt, type Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,

  onInstallSnapshot(state, from, message, world) {
    const { voters, learners } = membersAt(state).members;
    if ([...voters, ...learners].includes(state.me)) reference.onInstallSnapshot(state, from, message, world);
  },
};
