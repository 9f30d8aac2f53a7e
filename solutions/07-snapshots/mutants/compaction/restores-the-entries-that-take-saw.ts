/** `onWritten` keeps the entries that `take` saw. If a leader has replaced one of them meanwhile, the node loses a confirmed write. */

import { copyPlainData } from '@weekend/protocol';
import { entriesAfter, type Snapshots, type State } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

type WithTail = State & { tail?: State['log'] };

export const snapshots: Snapshots = {
  ...reference,

  take(state: WithTail) {
    const request = reference.take(state);
    if (request) state.tail = copyPlainData(entriesAfter(state.log, request.lastIndex));
    return request;
  },

  onWritten(state: WithTail, snapshot, world) {
    for (const [i, entry] of (state.tail ?? []).entries()) state.log[snapshot.lastIndex + i] = entry;
    delete state.tail;
    reference.onWritten(state, snapshot, world);
  },
};
