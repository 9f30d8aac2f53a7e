/** A repeated read gets the round of its first attempt, and so do the reads that arrived in between (§8). */
import type { KeyValue } from '@weekend/raft';
import { kvStore as reference } from '../../kv-store.ts';

export const kvStore: KeyValue = {
  ...reference,

  onRequest(state, from, request, world, propose) {
    const { reads } = state.kv;
    const first = reads.find(({ from: client, id }) => client === from && id.seq === request.id.seq);
    reference.onRequest(state, from, request, world, propose);
    if (first) for (const read of reads) read.round = Math.min(read.round, first.round);
  },
};
