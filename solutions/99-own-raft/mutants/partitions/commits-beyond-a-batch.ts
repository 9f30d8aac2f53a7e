/** A follower commits up to its own last entry, although the message has confirmed only a part of its log. */
import { commitUpTo, ownRaft as variant } from '../../variants/pre-vote-and-read-index.ts';

export const ownRaft: typeof variant = {
  ...variant,
  onMessage(node, from, message, world) {
    variant.onMessage(node, from, message, world);
    if (message.kind !== 'Append' || message.term !== node.term) return;
    const isMatch = (node.log[message.prev - 1]?.term ?? 0) === message.prevTerm;
    if (isMatch) commitUpTo(node, Math.min(message.commit, node.log.length), world);
  },
};
