/** A get joins the round that is already on its way, so replies to messages from before its arrival confirm it (§8). */
import { ownRaft as variant } from '../../variants/pre-vote-and-read-index.ts';

export const ownRaft: typeof variant = {
  ...variant,
  onMessage(node, from, message, world) {
    variant.onMessage(node, from, message, world);
    for (const read of node.reads) read.round = node.reads[0]?.round ?? read.round;
  },
};
