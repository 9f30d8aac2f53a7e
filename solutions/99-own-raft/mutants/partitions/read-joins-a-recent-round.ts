/** A get shares the round of a get that arrived up to 40 ms earlier, although that round is already on its way (§8). */
import { ownRaft as variant } from '../../variants/pre-vote-and-read-index.ts';

export const ownRaft: typeof variant = {
  ...variant,
  onMessage(node, from, message, world) {
    variant.onMessage(node, from, message, world);
    const read = node.reads.at(-1);
    if (message.kind !== 'Request' || message.op !== 'get' || !read) return;
    const recent = node.reads.find((each) => world.now <= Reflect.get(each, 'arrivedAt') + 40);
    Object.assign(read, recent ? { round: recent.round } : { arrivedAt: world.now });
  },
};
