/** Treats an empty value like a missing key. */
import { withChanges } from '@weekend/protocol';
import { ownRaft as variant } from '../../variants/one-entry-per-message.ts';

export const ownRaft: typeof variant = {
  ...variant,
  onMessage(node, from, message, world) {
    const send: typeof world.send = (to, reply) =>
      world.send(to, reply.kind === 'Value' ? { ...reply, value: reply.value || null } : reply);
    variant.onMessage(node, from, message, withChanges(world, { send }));
  },
};
