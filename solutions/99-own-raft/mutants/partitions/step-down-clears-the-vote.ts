/** A leader steps down after 500 ms without messages, and clears its vote. So it can vote again in the same term. */
import { ownRaft as variant } from '../../variants/one-entry-per-message.ts';

export const ownRaft: typeof variant = {
  ...variant,
  onMessage(node, from, message, world) {
    Object.assign(node, { heardAt: world.now });
    variant.onMessage(node, from, message, world);
  },
  onTimer(node, timer, world) {
    if (node.role === 'L' && world.now > Reflect.get(node, 'heardAt') + 500)
      Object.assign(node, { role: 'F', vote: null, ticksLeft: 20 });
    variant.onTimer(node, timer, world);
  },
};
