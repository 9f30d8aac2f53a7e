/** Repeats the round of an outdated message in its refusal. If the sender leads again, this refusal confirms a get (§8). */
import { ownRaft as variant } from '../../variants/pre-vote-and-read-index.ts';

export const ownRaft: typeof variant = {
  ...variant,
  onMessage(node, from, message, world) {
    const wasLeader = node.role === 'leader';
    if (message.kind === 'Append' && message.term < node.term)
      world.send(from, { kind: 'Ack', term: node.term, round: message.round, isMatch: false, index: node.log.length });
    else variant.onMessage(node, from, message, world);
    // Each term counts its own rounds, which alone is correct.
    if (wasLeader && node.role !== 'leader') node.round = 0;
  },
};
