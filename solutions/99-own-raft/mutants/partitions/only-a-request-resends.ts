/** Only a new request makes the leader send lost entries again. So a follower of an idle cluster stays behind. */
import { withChanges } from '@weekend/protocol';
import { ownRaft as variant } from '../../variants/pre-vote-and-read-index.ts';

export const ownRaft: typeof variant = {
  ...variant,
  onTimer(node, timer, world) {
    const send: typeof world.send = (to, message) => {
      const peer = node.progress.find(({ address }) => address === to);
      const prev = peer?.match ?? 0;
      const prevTerm = node.log[prev - 1]?.term ?? 0;
      world.send(to, message.kind === 'Append' && prev > 0 ? { ...message, prev, prevTerm, entries: [] } : message);
    };
    variant.onTimer(node, timer, withChanges(world, { send }));
  },
};
