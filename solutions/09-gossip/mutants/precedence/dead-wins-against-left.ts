/** Ranks `dead` above `left`, so a member that left on purpose looks crashed. */
import type { Membership } from '@weekend/gossip';
import { withRules } from '../../mutant-helpers.ts';

const order = ['alive', 'suspect', 'left', 'dead'];

export const gossip: Membership = withRules({
  overrides: (update, known) =>
    update.incarnation > known.incarnation ||
    (update.incarnation === known.incarnation && order.indexOf(update.kind) > order.indexOf(known.status)),
});
