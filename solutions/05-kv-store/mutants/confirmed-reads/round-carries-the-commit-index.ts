/** Sends its commit index with `ConfirmLeader`. A follower takes it, although the message compares no logs (§5.3). */
import { type ConfirmLeader, type Index, type KeyValue, lastIndex } from '@weekend/raft';
import { kvStore as reference } from '../../kv-store.ts';
import { withChanges, withWorld } from '../../mutant-helpers.ts';

const sender = withWorld((world, { commitIndex }) =>
  withChanges(world, {
    send: (to, message) =>
      world.send(to, message.kind === 'ConfirmLeader' ? { ...message, ...{ commitIndex } } : message),
  }),
);

export const kvStore: KeyValue = {
  ...sender,
  onConfirmLeader(state, from, message: ConfirmLeader & { commitIndex?: Index }, world) {
    const known = Math.min(message.commitIndex ?? 0, lastIndex(state.log));
    if (message.term === state.currentTerm) state.commitIndex = Math.max(state.commitIndex, known);
    reference.onConfirmLeader(state, from, message, world);
  },
};
