/** Does not save the vote for itself, so after a restart it can vote for a rival of the same term. */
import { ownRaft as variant } from '../../variants/one-entry-per-message.ts';

export const ownRaft: typeof variant = {
  ...variant,
  start(me, peers, saved, world) {
    if (saved.all?.vote === me) saved.all.vote = null;
    return variant.start(me, peers, saved, world);
  },
};
