/** A correct file after step 2. `npm run stubs` generates it. */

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
import type { World } from '@weekend/protocol';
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
    for (const relay of state.relays)
      if (relay.sequence === sequence) world.send(relay.requester, { kind: 'ack', sequence: relay.requesterSequence });
  },

  onProbeTimeout(state, world) {
    if (!state.probe) return;
    const { target, sequence } = state.probe;
    const others = liveMembers(state).filter((name) => name !== target);
    // SWIM §3.1: only the path to the target may be broken, so other members try their own paths.
    for (let asked = 0; asked < indirectProbes && others.length > 0; asked++)
      world.send(draw(others, world), { kind: 'indirect-ping', sequence, target });
  },

  onIndirectPing(state, from, sequence, target, world) {
    state.sequence += 1;
    world.send(target, { kind: 'ping', sequence: state.sequence });
    state.relays.push({ sequence: state.sequence, requester: from, requesterSequence: sequence });
    state.relays = state.relays.slice(-50);
  },

  onUpdate: () =>
    notWritten('onUpdate – decide whether to accept an update, and refute a false suspicion about this member'),
  onSuspicionTimeout: () => notWritten('onSuspicionTimeout – decide whether to declare this member dead'),
  selectUpdates: () => notWritten('selectUpdates – select the updates for the next message'),
  onEvent: () => notWritten('onEvent – store an event and send it on, unless this member already has it'),
  onLeave: () => notWritten('onLeave – inform the other members that this member leaves'),
};

function draw(names: string[], world: World<Gossip>): string {
  const name = world.choose(names);
  names.splice(names.indexOf(name), 1);
  return name;
}
