/**
 * 09 · Gossip membership (SWIM: Das, Gupta, Motivala, 2002).
 *
 * Each handler changes `state` directly, sends through `world`, and returns nothing, except for `selectUpdates`.
 */

import {
  changeHealthScore,
  type Gossip,
  indirectProbes,
  liveMembers,
  type Member,
  type Membership,
  type MemberUpdate,
  remainingSuspicion,
  retransmitLimit,
  type State,
  statuses,
  type Update,
} from '@weekend/gossip';
import type { Address, World } from '@weekend/protocol';

export const gossip: Membership = {
  /** §3.1. `from` probes this member. */
  onPing(_state, from, sequence, world) {
    // stub: reply with an ack
    world.send(from, { kind: 'ack', sequence });
  },

  /** §3.1, §4.3. A protocol period begins: suspect the last target if no ack arrived, then ping the next one. */
  onProbe(state, world) {
    // stub: suspect the last target if it has not replied, and ping the next member
    if (state.probe) {
      accuse(state, state.probe.target, 'suspect', world);
      changeHealthScore(state, 1);
    }
    const target = nextTarget(state, world);
    state.probe = target === undefined ? null : { target, sequence: ping(state, target, world) };
  },

  /** §3.1. An ack arrived. It confirms one ping: this member's own probe, or a ping that it sent for another member. */
  onAck(state, sequence, world) {
    // stub: find the ping that this ack confirms, and the member that waits for it
    if (state.probe?.sequence === sequence) {
      state.probe = null;
      changeHealthScore(state, -1);
    }
    for (const relay of state.relays.filter((relay) => relay.sequence === sequence))
      world.send(relay.requester, { kind: 'ack', sequence: relay.requesterSequence });
    state.relays = state.relays.filter((relay) => relay.sequence !== sequence);
  },

  /** §3.1. Half of the period is over. If the ack is still missing, ask up to three other members to ping the target. */
  onProbeTimeout(state, world) {
    // stub: ask other members to ping a target that has not replied
    if (!state.probe) return;
    const { target, sequence } = state.probe;
    const others = liveMembers(state).filter((name) => name !== target);
    for (const helper of draw(others, indirectProbes, world))
      world.send(helper, { kind: 'indirect-ping', sequence, target });
  },

  /** §3.1. `from` cannot reach `target` and asks this member to try. */
  onIndirectPing(state, from, sequence, target, world) {
    // stub: ping the target for a member that cannot reach it
    const relay = { sequence: ping(state, target, world), requester: from, requesterSequence: sequence };
    // Removes the oldest requests, because their acks are no longer needed.
    state.relays = [...state.relays.slice(1 - maxRelays), relay];
  },

  /** §4.2. An update about `update.member` arrived. It can be outdated, and it can be about this member. */
  onUpdate(state, update, world) {
    // stub: decide whether to accept an update, and refute a false suspicion about this member
    if (update.member === state.me) return refute(state, update);
    const known = state.members[update.member];
    if (known && !overrides(update, known)) return confirm(state, update, known, world);
    const isSuspect = update.kind === 'suspect';
    state.members[update.member] = {
      status: update.kind,
      incarnation: update.incarnation,
      accusers: isSuspect ? [update.from] : [],
      ...(isSuspect && { suspectedAt: world.now }),
    };
    if (isSuspect) waitForRefutation(state, update.member, world);
    else world.clearTimer(`suspicion ${update.member}`);
    broadcast(state, update);
  },

  /** §4.2. The suspicion timer of `member` fired. */
  onSuspicionTimeout(state, member, world) {
    // stub: decide whether to declare this member dead
    if (state.members[member]?.status === 'suspect') accuse(state, member, 'dead', world);
  },

  /** §4.1. Return the updates for the next message, at most `limit`. */
  selectUpdates(state, to, limit) {
    // stub: select the updates for the next message
    const members = Object.keys(state.members).length;
    const selected = state.outgoing.sort((a, b) => a.sent - b.sent).slice(0, limit);
    for (const item of selected) item.sent += 1;
    state.outgoing = state.outgoing.filter(({ sent }) => sent < retransmitLimit(members));
    return withAccusation(
      state,
      to,
      limit,
      selected.map(({ update }) => update),
    );
  },

  /** An event arrived, perhaps repeatedly. It counts only once. */
  onEvent(state, event) {
    // stub: store an event and send it on, unless this member already has it
    const isKnown = state.events.some(
      ({ time, name, payload }) => time === event.time && name === event.name && payload === event.payload,
    );
    if (isKnown) return;
    state.events.push(event);
    broadcast(state, event);
  },

  /** This member leaves. The others must not consider it dead. */
  onLeave(state) {
    // stub: inform the other members that this member leaves
    const own = state.members[state.me] as Member;
    own.status = 'left';
    broadcast(state, { kind: 'left', member: state.me, incarnation: own.incarnation, from: state.me });
  },
};

const maxRelays = 50;

/** Sends a ping and returns its sequence number. */
function ping(state: State, to: Address, world: World<Gossip>): number {
  state.sequence += 1;
  world.send(to, { kind: 'ping', sequence: state.sequence });
  return state.sequence;
}

/**
 * §4.3: chooses the members in turn, in a new random order for each round. So the longest time between two probes of a
 * member is limited.
 */
function nextTarget(state: State, world: World<Gossip>): Address | undefined {
  const live = liveMembers(state);
  if (state.probeOrder.length === 0) state.probeOrder = draw(live, live.length, world);
  const target = state.probeOrder.shift();
  return target === undefined || live.includes(target) ? target : nextTarget(state, world);
}

/** Returns `count` of the names, in random order. */
function draw(names: readonly Address[], count: number, world: World<Gossip>): Address[] {
  const left = [...names];
  return names.slice(0, count).map(() => {
    const name = world.choose(left);
    left.splice(left.indexOf(name), 1);
    return name;
  });
}

/** §4.2: the newer incarnation counts. With equal ones, alive < suspect < dead < left. */
function overrides(update: MemberUpdate, known: Member): boolean {
  const isWorse = statuses.indexOf(update.kind) > statuses.indexOf(known.status);
  return update.incarnation > known.incarnation || (update.incarnation === known.incarnation && isWorse);
}

/** §4.2: refutes an accusation with a higher incarnation. Only this member itself can do that. */
function refute(state: State, update: MemberUpdate): undefined {
  const own = state.members[state.me] as Member;
  if (own.status === 'left' || update.incarnation < own.incarnation) return;
  // After a restart, the other members can know a higher incarnation of this member than the member itself.
  own.incarnation = update.incarnation;
  if (update.kind === 'alive') return;
  own.incarnation += 1;
  changeHealthScore(state, 1);
  broadcast(state, { kind: 'alive', member: state.me, incarnation: own.incarnation, from: state.me });
}

/** Lifeguard: the more members accuse a suspect, the sooner it is declared dead. */
function confirm(state: State, update: MemberUpdate, known: Member, world: World<Gossip>): undefined {
  const isSameSuspicion =
    update.kind === 'suspect' && known.status === 'suspect' && update.incarnation === known.incarnation;
  if (!isSameSuspicion || known.accusers.includes(update.from) || known.accusers.length >= indirectProbes) return;
  known.accusers.push(update.from);
  waitForRefutation(state, update.member, world);
  broadcast(state, update);
}

function accuse(state: State, member: Address, kind: 'suspect' | 'dead', world: World<Gossip>): void {
  const incarnation = state.members[member]?.incarnation ?? 0;
  gossip.onUpdate(state, { kind, member, incarnation, from: state.me }, world);
}

function waitForRefutation(state: State, member: Address, world: World<Gossip>): void {
  world.setTimer(`suspicion ${member}`, remainingSuspicion(state, member, world.now));
}

/** Adds an update to the next messages. It replaces an older update about the same member. */
function broadcast(state: State, update: Update): void {
  const isOutdated = (old: Update) => old.kind !== 'event' && update.kind !== 'event' && old.member === update.member;
  state.outgoing = state.outgoing.filter((item) => !isOutdated(item.update));
  state.outgoing.push({ update, sent: 0 });
}

/** Lifeguard: puts the suspicion first in a message to the suspect, so that it can refute in time. */
function withAccusation(state: State, to: Address, limit: number, updates: Update[]): Update[] {
  const known = state.members[to];
  const isIncluded = updates.some((update) => update.kind === 'suspect' && update.member === to);
  if (known?.status !== 'suspect' || isIncluded) return updates;
  const from = known.accusers[0] ?? state.me;
  return [{ kind: 'suspect' as const, member: to, incarnation: known.incarnation, from }, ...updates].slice(0, limit);
}
