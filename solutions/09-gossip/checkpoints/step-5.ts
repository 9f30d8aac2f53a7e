/** A correct file after step 5. `npm run stubs` generates it. */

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
    // SWIM §4.2: a silent member may only be slow. So it is first a suspect, and has time to refute.
    if (state.probe) accuse(state, state.probe.target, 'suspect', world);
    state.probe = null;
    const live = liveMembers(state);
    if (live.length === 0) return;
    state.probeOrder = state.probeOrder.filter((name) => live.includes(name));
    // SWIM §4.3: each round probes every live member. Random targets could miss a crashed one for a long time.
    if (state.probeOrder.length === 0) state.probeOrder = live;
    const target = draw(state.probeOrder, world);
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

  onUpdate(state, update, world) {
    const { kind, member, incarnation, from } = update;
    const known = state.members[member];
    // SWIM §4.2: only the member itself raises its incarnation, so an update with a lower one is outdated.
    // In the paper, `dead` is final. Here, as in Serf, a higher incarnation brings the member back.
    if (known && incarnation < known.incarnation) return;
    // SWIM §4.2: in one incarnation, the later status wins. Otherwise, an old `alive` would end a suspicion.
    if (known?.incarnation === incarnation && statuses.indexOf(kind) <= statuses.indexOf(known.status)) return;
    if (known && member === state.me) {
      // If a member refuted its own `alive`, each refutation would cause another one.
      if (kind === 'alive') return;
      // SWIM §4.2: only a higher incarnation wins against the accusation at the other members.
      known.incarnation = incarnation + 1;
      return;
    }
    state.members[member] = { status: kind, incarnation, accusers: [from] };
    if (kind === 'suspect') world.setTimer(`suspicion ${member}`, remainingSuspicion(state, member, world.now));
  },

  onSuspicionTimeout(state, member, world) {
    // The timer also fires if the member has refuted the suspicion meanwhile.
    if (state.members[member]?.status === 'suspect') accuse(state, member, 'dead', world);
  },

  selectUpdates: () => notWritten('selectUpdates – select the updates for the next message'),
  onEvent: () => notWritten('onEvent – store an event and send it on, unless this member already has it'),
  onLeave: () => notWritten('onLeave – inform the other members that this member leaves'),
};

function draw(names: string[], world: World<Gossip>): string {
  const name = world.choose(names);
  names.splice(names.indexOf(name), 1);
  return name;
}

function accuse(state: State, member: string, kind: 'suspect' | 'dead', world: World<Gossip>): void {
  const incarnation = state.members[member]?.incarnation ?? 0;
  gossip.onUpdate(state, { kind, member, incarnation, from: state.me }, world);
}
