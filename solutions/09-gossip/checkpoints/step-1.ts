/** A correct file after step 1. `npm run stubs` generates it. */

import {
  type Gossip,
  indirectProbes,
  liveMembers,
  type Membership,
  type MemberUpdate,
  remainingSuspicion,
  retransmitLimit,
  type State,
  statuses,
} from '@weekend/gossip';
import { notWritten } from '@weekend/protocol';

export const gossip: Membership = {
  onPing(_state, from, sequence, world) {
    world.send(from, { kind: 'ack', sequence });
  },

  onProbe(state, world) {
    const silent = state.probe && state.members[state.probe.target];
    if (silent?.status === 'alive') silent.status = 'suspect';
    state.probe = null;
    const live = liveMembers(state);
    if (live.length === 0) return;
    const target = world.choose(live);
    state.sequence += 1;
    state.probe = { target, sequence: state.sequence };
    world.send(target, { kind: 'ping', sequence: state.sequence });
  },

  onAck(state, sequence, world) {
    // A late ack of an earlier ping says nothing about the current target.
    if (state.probe?.sequence === sequence) state.probe = null;
  },

  onProbeTimeout: () => notWritten('onProbeTimeout – ask other members to ping a target that has not replied'),
  onIndirectPing: () => notWritten('onIndirectPing – ping the target for a member that cannot reach it'),
  onUpdate: () =>
    notWritten('onUpdate – decide whether to accept an update, and refute a false suspicion about this member'),
  onSuspicionTimeout: () => notWritten('onSuspicionTimeout – decide whether to declare this member dead'),
  selectUpdates: () => notWritten('selectUpdates – select the updates for the next message'),
  onEvent: () => notWritten('onEvent – store an event and send it on, unless this member already has it'),
  onLeave: () => notWritten('onLeave – inform the other members that this member leaves'),
};
