/** SWIM as in the paper: a fixed time for suspects, and no health score. */
import { liveMembers, type Membership, suspicionTimeout } from '@weekend/gossip';
import { gossip as reference } from '../gossip.ts';
import { withChanges } from '../mutant-helpers.ts';

export const gossip: Membership = {
  ...reference,
  onProbe(state, world) {
    reference.onProbe(state, world);
    state.healthScore = 0;
  },
  onUpdate(state, update, world) {
    const known = state.members[update.member];
    const isSameSuspicion = known?.status === 'suspect' && known.incarnation === update.incarnation;
    const setTimer = (timer: `suspicion ${string}`) => {
      if (!isSameSuspicion) world.setTimer(timer, suspicionTimeout(liveMembers(state).length + 1));
    };
    reference.onUpdate(state, update, withChanges(world, { setTimer }));
    state.healthScore = 0;
  },
  selectUpdates(state, to, limit) {
    const isTravelling = state.outgoing.some(({ update }) => update.kind === 'suspect' && update.member === to);
    const updates = reference.selectUpdates(state, to, limit);
    return isTravelling ? updates : updates.filter((update) => update.kind !== 'suspect' || update.member !== to);
  },
};
