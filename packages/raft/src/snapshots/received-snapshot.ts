/** Remembers the last snapshot that a real node has received, for its status. This is not in the state, which the suites compare. */
import type { Protocol } from '@weekend/protocol';
import type { Raft, State } from '../state.ts';

export const receivedSnapshots: WeakMap<State, { receivedIndex: number; receivedParts: number }> = new WeakMap();

export const withReceivedSnapshots = (node: Protocol<Raft>): Protocol<Raft> => ({
  ...node,
  onMessage(state, from, message, world) {
    const before = state.snapshot;
    node.onMessage(state, from, message, world);
    if (message.kind === 'InstallSnapshot' && state.snapshot !== before)
      receivedSnapshots.set(state, { receivedIndex: message.snapshot.lastIndex, receivedParts: message.chunkCount });
  },
});
