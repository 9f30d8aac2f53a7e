/**
 * Helpers for the mutants and variants: the reference with some rules of Figure 2 or some functions of `world`
 * replaced.
 */
import { type Address, type World, withChanges } from '@weekend/protocol';
import {
  type AppendEntries,
  type Index,
  type Leader,
  lastIndex,
  type Raft,
  type Replication,
  replaceAfter,
  type State,
  termAt,
} from '@weekend/raft';
import { logReplication as reference } from './log-replication.ts';

export { withChanges };

/** Returns the reference with another `world` for each handler call. */
export const withWorld = (change: (world: World<Raft>) => World<Raft>): Replication => ({
  onElected: (state, world) => reference.onElected(state, change(world)),
  onCommand: (state, command, world) => reference.onCommand(state, command, change(world)),
  sendEntries: (state, peer, world) => reference.sendEntries(state, peer, change(world)),
  onAppendEntries: (state, from, message, world) => reference.onAppendEntries(state, from, message, change(world)),
  onAppendEntriesReply: (state, from, message, world) =>
    reference.onAppendEntriesReply(state, from, message, change(world)),
});

/** Returns the reference with changed messages of the leader. */
export const changeSends = (
  change: (message: AppendEntries, state: State, to: Address) => AppendEntries,
): Replication => ({
  ...reference,
  sendEntries(state, peer, world) {
    const send: World<Raft>['send'] = (to, message) =>
      world.send(to, message.kind === 'AppendEntries' ? change(message, state, to) : message);
    reference.sendEntries(state, peer, withChanges(world, { send }));
  },
});

/** The rules of Figure 2, "AppendEntries RPC", receiver. */
interface Receiver {
  isOver(message: AppendEntries, state: State): boolean;
  agrees(message: AppendEntries, state: State): boolean;
  append(message: AppendEntries, state: State, world: World<Raft>): void;
  matchIndex(message: AppendEntries, state: State): Index;
  commit(message: AppendEntries, state: State): Index;
}

const figure2: Receiver = {
  isOver: ({ term }, state) => term < state.currentTerm,
  agrees: ({ prevLogIndex, prevLogTerm }, state) => termAt(state.log, prevLogIndex) === prevLogTerm,
  append: appendNew,
  matchIndex: ({ prevLogIndex, entries }) => prevLogIndex + entries.length,
  commit: ({ leaderCommit, prevLogIndex, entries }, state) =>
    Math.max(state.commitIndex, Math.min(leaderCommit, prevLogIndex + entries.length)),
};

/** Returns the reference with other rules for followers. */
export function changeReceives(changes: Partial<Receiver>): Replication {
  const rules = { ...figure2, ...changes };
  return {
    ...reference,
    onAppendEntries(state, from, message, world) {
      const success = !rules.isOver(message, state) && rules.agrees(message, state);
      if (success) rules.append(message, state, world);
      if (success) state.commitIndex = rules.commit(message, state);
      const matchIndex = success ? rules.matchIndex(message, state) : 0;
      world.send(from, { kind: 'AppendEntriesReply', term: state.currentTerm, success, matchIndex });
    },
  };
}

/** Figure 2, AppendEntries receiver 3 and 4. */
export function appendNew({ prevLogIndex, entries }: AppendEntries, state: State, world: World<Raft>): void {
  const known = entries.findIndex((entry, i) => termAt(state.log, prevLogIndex + 1 + i) !== entry.term);
  if (known >= 0) world.save({ log: replaceAfter(state.log, prevLogIndex + known, entries.slice(known)) });
}

/** Returns the reference with another rule for committing, which is checked after every change. */
export const changeCommits = (settled: (state: State, leader: Leader) => Index): Replication => ({
  ...reference,
  onCommand(state, command, world) {
    const before = state.commitIndex;
    const index = reference.onCommand(state, command, world);
    settle(state, before, settled);
    return index;
  },
  onAppendEntriesReply(state, from, message, world) {
    const before = state.commitIndex;
    reference.onAppendEntriesReply(state, from, message, world);
    settle(state, before, settled);
  },
});

function settle(state: State, before: Index, settled: (state: State, leader: Leader) => Index): void {
  state.commitIndex = before;
  if (state.role.kind === 'leader') state.commitIndex = Math.max(before, settled(state, state.role));
}

/** Returns the highest index of this leader's own term that `enough` nodes store, including the leader. */
export function countHolders(state: State, { matchIndex }: Leader, enough: number): Index {
  const held = [lastIndex(state.log), ...Object.values(matchIndex)].sort((a, b) => b - a);
  const index = held[enough - 1] ?? 0;
  return termAt(state.log, index) === state.currentTerm ? index : 0;
}

export const majority = ({ peers }: State): number => Math.floor((peers.length + 1) / 2) + 1;
