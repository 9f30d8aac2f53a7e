/** Applies a late copy of an older request, because it differs from the client's latest one (§8). */
import { type Functions, reference } from '../../mutant-helpers.ts';

export const ownRaft: Functions = {
  ...reference,
  onMessage(state, from, message, world) {
    for (const { request } of state.log.slice(state.lastApplied))
      if (request.seq < (state.lastSeq[request.client] ?? 0)) delete state.lastSeq[request.client];
    reference.onMessage(state, from, message, world);
  },
};
