/** Helpers for the mutants: the reference with one rule changed. */
import {
  changeHealthScore,
  type Gossip,
  indirectProbes,
  type Member,
  type Membership,
  type MemberUpdate,
  remainingSuspicion,
  type State,
  statuses,
  type Update,
} from '@weekend/gossip';
import type { Address, World } from '@weekend/protocol';
import { gossip as reference } from './gossip.ts';

/** The rules by which `onUpdate` handles an update about a member. */
export interface UpdateRules {
  /** Whether an update changes what this node knows about another member. */
  overrides(update: MemberUpdate, known: Member): boolean;
  refute(state: State, update: MemberUpdate): void;
  /** Handles a further accusation of a suspect. */
  confirm(state: State, update: MemberUpdate, known: Member, world: World<Gossip>): void;
  /** Handles a new status of the member. */
  changed(state: State, update: MemberUpdate, world: World<Gossip>): void;
  /** Returns the incarnation for an accusation. `known` is the last known incarnation of the accused member. */
  accusation(known: number): number;
}

const usualRules: UpdateRules = {
  overrides(update, known) {
    const isWorse = statuses.indexOf(update.kind) > statuses.indexOf(known.status);
    return update.incarnation > known.incarnation || (update.incarnation === known.incarnation && isWorse);
  },
  refute: (state, update) => reference.onUpdate(state, update, silentWorld),
  confirm(state, update, known, world) {
    if (update.kind !== 'suspect' || known.status !== 'suspect' || update.incarnation !== known.incarnation) return;
    if (known.accusers.includes(update.from) || known.accusers.length >= indirectProbes) return;
    known.accusers.push(update.from);
    world.setTimer(`suspicion ${update.member}`, remainingSuspicion(state, update.member, world.now));
    broadcast(state, update);
  },
  changed(state, update, world) {
    if (update.kind === 'suspect')
      world.setTimer(`suspicion ${update.member}`, remainingSuspicion(state, update.member, world.now));
    else world.clearTimer(`suspicion ${update.member}`);
    broadcast(state, update);
  },
  accusation: (known) => known,
};

/** Returns the reference with some rules for updates replaced. They also apply to this node's own accusations. */
export function withRules(changes: Partial<UpdateRules>): Membership {
  const rules = { ...usualRules, ...changes };
  const onUpdate: Membership['onUpdate'] = (state, update, world) => {
    if (update.member === state.me) {
      rules.refute(state, update);
      return;
    }
    const known = state.members[update.member];
    if (known && !rules.overrides(update, known)) {
      rules.confirm(state, update, known, world);
      return;
    }
    const isSuspect = update.kind === 'suspect';
    state.members[update.member] = {
      status: update.kind,
      incarnation: update.incarnation,
      accusers: isSuspect ? [update.from] : [],
      ...(isSuspect && { suspectedAt: world.now }),
    };
    rules.changed(state, update, world);
  };
  const accuse = (state: State, member: Address, kind: 'suspect' | 'dead', world: World<Gossip>) => {
    const incarnation = rules.accusation(state.members[member]?.incarnation ?? 0);
    onUpdate(state, { kind, member, incarnation, from: state.me }, world);
  };
  return {
    ...reference,
    onUpdate,
    onProbe(state, world) {
      const { probe } = state;
      state.probe = null;
      if (probe) {
        accuse(state, probe.target, 'suspect', world);
        changeHealthScore(state, 1);
      }
      return reference.onProbe(state, world);
    },
    onSuspicionTimeout(state, member, world) {
      if (state.members[member]?.status === 'suspect') accuse(state, member, 'dead', world);
    },
  };
}

/** Adds an update to the next messages. It replaces an older update about the same member. */
export function broadcast(state: State, update: Update): void {
  const isOutdated = (old: Update) => old.kind !== 'event' && update.kind !== 'event' && old.member === update.member;
  state.outgoing = state.outgoing.filter((item) => !isOutdated(item.update));
  state.outgoing.push({ update, sent: 0 });
}

export { withChanges } from '@weekend/protocol';

/** A `world` whose functions do nothing. Refuting an accusation needs none of them. */
const silentWorld: World<Gossip> = {
  now: 0,
  save() {},
  send() {},
  setTimer() {},
  clearTimer() {},
  choose: ([first]) => first as never,
};
