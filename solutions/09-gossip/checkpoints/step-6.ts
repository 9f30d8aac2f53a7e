/** A correct file after step 6. `npm run stubs` generates it. */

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
    if (state.probe) accuse(state, state.probe.target, 'suspect', world);
    state.probe = null;
    const live = liveMembers(state);
    if (live.length === 0) return;
    state.probeOrder = state.probeOrder.filter((name) => live.includes(name));
    if (state.probeOrder.length === 0) state.probeOrder = live;
    const target = draw(state.probeOrder, world);
    state.sequence += 1;
    state.probe = { target, sequence: state.sequence };
    world.send(target, { kind: 'ping', sequence: state.sequence });
  },

  onAck(state, sequence, world) {
    if (state.probe?.sequence === sequence) state.probe = null;
    for (const relay of state.relays)
      if (relay.sequence === sequence) world.send(relay.requester, { kind: 'ack', sequence: relay.requesterSequence });
  },

  onProbeTimeout(state, world) {
    if (!state.probe) return;
    const { target, sequence } = state.probe;
    const others = liveMembers(state).filter((name) => name !== target);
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
    if (known && incarnation < known.incarnation) return;
    if (known?.incarnation === incarnation && statuses.indexOf(kind) <= statuses.indexOf(known.status)) return;
    if (known && member === state.me) {
      if (kind === 'alive') return;
      known.incarnation = incarnation + 1;
      spread(state, { kind: 'alive', member, incarnation: known.incarnation, from: member });
      return;
    }
    state.members[member] = { status: kind, incarnation, accusers: [from] };
    if (kind === 'suspect') world.setTimer(`suspicion ${member}`, remainingSuspicion(state, member, world.now));
    spread(state, update);
  },

  onSuspicionTimeout(state, member, world) {
    if (state.members[member]?.status === 'suspect') accuse(state, member, 'dead', world);
  },

  selectUpdates(state, _to, limit) {
    const selected = state.outgoing.sort((a, b) => a.sent - b.sent).slice(0, limit);
    for (const item of selected) item.sent += 1;
    const times = retransmitLimit(Object.keys(state.members).length);
    state.outgoing = state.outgoing.filter(({ sent }) => sent < times);
    return selected.map(({ update }) => update);
  },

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

function spread(state: State, update: MemberUpdate): void {
  state.outgoing = state.outgoing.filter(({ update: old }) => old.kind === 'event' || old.member !== update.member);
  state.outgoing.push({ update, sent: 0 });
}
