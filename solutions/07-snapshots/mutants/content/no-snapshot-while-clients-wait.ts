/** Takes no snapshot while a client waits, so the log of a busy leader grows forever (§7). */
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,

  take: (state) => (state.kv.writes.length > 0 ? null : reference.take(state)),
};
