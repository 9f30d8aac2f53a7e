/** Sends no more heartbeats to a follower that has not replied to ten of them. */
import { withChanges } from '@weekend/protocol';
import { ownRaft as variant } from '../../variants/one-entry-per-message.ts';

export const ownRaft: typeof variant = {
  ...variant,
  onMessage(node, from, message, world) {
    variant.onMessage(node, from, message, world);
    Object.assign(node.peers[from] ?? {}, { silence: 0 });
  },
  onTimer(node, timer, world) {
    const send: typeof world.send = (to, message) => {
      const peer: { match: number; silence?: number } = node.peers[to] ?? { match: 0 };
      peer.silence = (peer.silence ?? 0) + 1;
      if (message.kind !== 'Add' || peer.silence <= 10) world.send(to, message);
    };
    variant.onTimer(node, timer, withChanges(world, { send }));
  },
};
