/** Sends no entries while eight of its messages to a follower have no reply. If all eight are lost, that follower stays behind. */
import { ownRaft as variant } from '../../variants/pre-vote-and-read-index.ts';

export const ownRaft: typeof variant = {
  ...variant,
  onMessage(node, from, message, world) {
    const peer = node.progress.find(({ address }) => address === from);
    const isRefusal = message.kind === 'Ack' && !message.isMatch && message.term === node.term;
    if (peer && isRefusal && peer.match > 0 && message.index === peer.match && peer.sent - peer.match >= 8)
      peer.isActive = true;
    else variant.onMessage(node, from, message, world);
  },
};
