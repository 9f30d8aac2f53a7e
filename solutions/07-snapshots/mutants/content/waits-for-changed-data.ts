/** Takes another snapshot only if `changedAt` has grown. If the store never sets this field, the log grows forever (§7). */
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,

  take: (state) =>
    state.snapshot && state.kv.machine.changedAt <= state.snapshot.lastIndex ? null : reference.take(state),
};
