/** Does not send the update when it declares a suspect dead. */
import type { Membership } from '@weekend/gossip';
import { gossip as reference } from '../../gossip.ts';

export const gossip: Membership = {
  ...reference,
  onSuspicionTimeout(state, name) {
    const member = state.members[name];
    if (member?.status === 'suspect') member.status = 'dead';
  },
};
