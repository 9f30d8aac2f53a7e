/** A default read waits only for the running round, even if that round is older than a lease. */
import type { KeyValue } from '@weekend/raft';
import { kvStore as reference } from '../../kv-store.ts';

export const kvStore: KeyValue = {
  ...reference,
  onRequest(state, from, request, world, propose) {
    reference.onRequest(state, from, request, world, propose);
    const { reads, round, confirmed } = state.kv;
    const last = reads.at(-1);
    if (last?.read.mode === 'default' && confirmed < round) last.round = round;
  },
};
