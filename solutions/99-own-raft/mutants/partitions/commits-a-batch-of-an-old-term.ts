/** Commits entries of an earlier term by counting (Figure 8). Its no-op hides that, unless the no-op is in a later message. */
import { commitUpTo, ownRaft as variant } from '../../variants/pre-vote-and-read-index.ts';

export const ownRaft: typeof variant = {
  ...variant,
  onMessage(node, from, message, world) {
    variant.onMessage(node, from, message, world);
    const matches = node.progress.map(({ match }) => match).sort((a, b) => b - a);
    commitUpTo(node, matches[Math.ceil(node.peers.length / 2) - 1] ?? 0, world);
  },
};
