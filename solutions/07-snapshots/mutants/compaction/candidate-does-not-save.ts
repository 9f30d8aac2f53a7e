/** Shortens the log of a candidate without saving the snapshot. */
import { logAfter, type Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,
  onWritten(state, snapshot, world) {
    if (state.role.kind === 'candidate') state.log = logAfter(snapshot, state.log.slice(snapshot.lastIndex));
    else reference.onWritten(state, snapshot, world);
  },
};
