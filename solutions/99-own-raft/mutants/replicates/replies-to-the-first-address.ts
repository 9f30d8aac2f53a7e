/** Keeps the first address of each client, although each attempt has a new one. */
import { ownRaft as variant } from '../../variants/one-entry-per-message.ts';

export const ownRaft: typeof variant = {
  ...variant,
  onMessage(node, from, message, world) {
    const first = message.kind === 'Request' ? node.clients[message.client] : undefined;
    variant.onMessage(node, first ?? from, message, world);
  },
};
