/** Does not remember which requests it has applied (§8). */
import { type Functions, reference } from '../../mutant-helpers.ts';

export const ownRaft: Functions = {
  ...reference,
  onMessage(state, from, message, world) {
    state.lastSeq = {};
    reference.onMessage(state, from, message, world);
  },
};
