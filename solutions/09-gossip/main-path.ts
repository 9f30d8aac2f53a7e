/** 09 · Gossip membership: the file that the steps of the task lead to. It has no Lifeguard. */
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

export const gossip: Membership = {
  // step 1
  onPing(_state, from, sequence, world) {
    world.send(from, { kind: 'ack', sequence });
  },

  // step 1
  onProbe(state, world) {
    // step 1 to 4 only: const silent = state.probe && state.members[state.probe.target];
    // step 1 to 4 only: if (silent?.status === 'alive') silent.status = 'suspect';
    // step 5
    // why: SWIM §4.2: a silent member may only be slow. So it is first a suspect, and has time to refute.
    if (state.probe) accuse(state, state.probe.target, 'suspect', world);
    state.probe = null;
    const live = liveMembers(state);
    if (live.length === 0) return;
    // step 1 to 2 only: const target = world.choose(live);
    // step 3
    state.probeOrder = state.probeOrder.filter((name) => live.includes(name));
    // step 3
    // why: SWIM §4.3: each round probes every live member. Random targets could miss a crashed one for a long time.
    if (state.probeOrder.length === 0) state.probeOrder = live;
    // step 3
    const target = draw(state.probeOrder, world);
    state.sequence += 1;
    state.probe = { target, sequence: state.sequence };
    world.send(target, { kind: 'ping', sequence: state.sequence });
  },

  // step 1
  onAck(state, sequence, world) {
    // why: A late ack of an earlier ping says nothing about the current target.
    if (state.probe?.sequence === sequence) state.probe = null;
    // step 2
    for (const relay of state.relays)
      if (relay.sequence === sequence) world.send(relay.requester, { kind: 'ack', sequence: relay.requesterSequence });
  },

  // step 2
  onProbeTimeout(state, world) {
    if (!state.probe) return;
    const { target, sequence } = state.probe;
    const others = liveMembers(state).filter((name) => name !== target);
    // why: SWIM §3.1: only the path to the target may be broken, so other members try their own paths.
    for (let asked = 0; asked < indirectProbes && others.length > 0; asked++)
      world.send(draw(others, world), { kind: 'indirect-ping', sequence, target });
  },

  // step 2
  onIndirectPing(state, from, sequence, target, world) {
    state.sequence += 1;
    world.send(target, { kind: 'ping', sequence: state.sequence });
    state.relays.push({ sequence: state.sequence, requester: from, requesterSequence: sequence });
    state.relays = state.relays.slice(-50);
  },

  // step 4
  onUpdate(state, update, world) {
    const { kind, member, incarnation, from } = update;
    const known = state.members[member];
    // why: SWIM §4.2: only the member itself raises its incarnation, so an update with a lower one is outdated.
    // why: In the paper, `dead` is final. Here, as in Serf, a higher incarnation brings the member back.
    if (known && incarnation < known.incarnation) return;
    // why: SWIM §4.2: in one incarnation, the later status wins. Otherwise, an old `alive` would end a suspicion.
    if (known?.incarnation === incarnation && statuses.indexOf(kind) <= statuses.indexOf(known.status)) return;
    // step 5
    if (known && member === state.me) {
      // why: If a member refuted its own `alive`, each refutation would cause another one.
      if (kind === 'alive') return;
      // step 7
      if (known.status === 'left') return;
      // why: SWIM §4.2: only a higher incarnation wins against the accusation at the other members.
      known.incarnation = incarnation + 1;
      // step 6
      spread(state, { kind: 'alive', member, incarnation: known.incarnation, from: member });
      return;
    }
    state.members[member] = { status: kind, incarnation, accusers: [from] };
    // step 5
    if (kind === 'suspect') world.setTimer(`suspicion ${member}`, remainingSuspicion(state, member, world.now));
    // step 6
    spread(state, update);
  },

  // step 5
  onSuspicionTimeout(state, member, world) {
    // why: The timer also fires if the member has refuted the suspicion meanwhile.
    if (state.members[member]?.status === 'suspect') accuse(state, member, 'dead', world);
  },

  // step 6
  selectUpdates(state, _to, limit) {
    // why: SWIM §4.1: a message has little room, so the updates that were sent least often go first.
    const selected = state.outgoing.sort((a, b) => a.sent - b.sent).slice(0, limit);
    for (const item of selected) item.sent += 1;
    // why: SWIM §4.1: gossip spreads exponentially, so about log(n) repetitions very probably reach all n members.
    const times = retransmitLimit(Object.keys(state.members).length);
    state.outgoing = state.outgoing.filter(({ sent }) => sent < times);
    return selected.map(({ update }) => update);
  },

  // step 7
  onEvent(state, event) {
    const { time, name, payload } = event;
    // why: An event arrives on several paths. If each copy were passed on, the event would circulate forever.
    if (state.events.some((each) => each.time === time && each.name === name && each.payload === payload)) return;
    state.events.push(event);
    state.outgoing.push({ update: event, sent: 0 });
  },

  // step 7
  onLeave(state) {
    const own = state.members[state.me];
    if (!own) return;
    own.status = 'left';
    spread(state, { kind: 'left', member: state.me, incarnation: own.incarnation, from: state.me });
  },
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
