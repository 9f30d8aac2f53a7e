/**
 * For each shared field: how to notice a change, and whether a change by another stage is harmless. A field can have any
 * type here, because `wellFormed` checks the types only after the handler.
 */
import type { Address } from '@weekend/protocol';
import type { Entry, KvState, Log, Role, State, StateMachine } from '@weekend/raft';
import { lastTerm } from '@weekend/raft';
import type { StateField } from './field-owners.ts';

/** What a handler call has done. */
export interface Change {
  /** The node after the call. */
  state: State;
  hasSavedLog: boolean;
  /** Whether the call has sent as many replies as there were waiting clients. */
  hasRepliedToAll: boolean;
  /** Whether a client or an outdated leader has caused the call. Both can repeat this without end. */
  isCausedByOutsider: boolean;
}

/** Single values that describe a field. They stay as they are if the field changes in place. */
export type Summary = readonly unknown[];

interface Field<Values extends Summary> {
  summarize(state: State): Values;
  /** By default, each change can do harm. */
  isHarmless?(before: Values, after: Values, change: Change): boolean;
}

const field = <const Values extends Summary>(definition: Field<Values>): Field<Summary> => definition;

export type SharedField = keyof typeof sharedFields;

/** The fields of `field-owners.ts` that the grader compares before and after each handler call. */
export const sharedFields = {
  currentTerm: field({ summarize: ({ currentTerm }) => [currentTerm] }),
  votedFor: field({
    summarize: ({ votedFor }) => [votedFor],
    // After an election, only the votes for its winner prevent a second leader.
    isHarmless: ([before], _after, { state }) => before === null || (leaderIn(state.role) ?? before) !== before,
  }),
  role: field({
    summarize: ({ role }) => [role?.kind, leaderIn(role)],
    // A node that steps down only waits for the next election.
    isHarmless: ([, leader], [kind], { isCausedByOutsider }) =>
      kind === 'follower' && leader === null && !isCausedByOutsider,
  }),
  'role.matchIndex': field({
    summarize: ({ role, peers }) => (role?.kind === 'leader' ? peers.map((peer) => role.matchIndex?.[peer] ?? 0) : []),
    isHarmless: (before, after) => after.every((index, i) => index <= (before[i] ?? 0)),
  }),
  log: field({
    summarize: ({ log }) => summarizeLog(log),
    // A leader may append entries of its own term, as `onCommand` does.
    isHarmless: (before, _after, { state: { role, log, currentTerm }, hasSavedLog }) =>
      role?.kind === 'leader' &&
      hasSavedLog &&
      areEqual(before, summarizeLog(log.slice(0, Number(before[0])))) &&
      lastTerm(log) === currentTerm,
  }),
  commitIndex: field({
    summarize: ({ commitIndex }) => [commitIndex],
    // The next message raises a lower index again. A node without peers is a majority.
    isHarmless: ([before], [after], { state }) => after < before || state.peers.length === 0,
  }),
  lastApplied: field({ summarize: ({ lastApplied }) => [lastApplied] }),
  'kv.machine': field({
    summarize: ({ kv }) => {
      const summary = [kv?.machine?.changedAt, kv?.machine?.graveless];
      summarizeList(kv?.machine?.pairs, addPair, summary);
      summarizeList(kv?.machine?.graves, addTombstone, summary);
      return summarizeList(kv?.machine?.sessions, addSession, summary);
    },
  }),
  'kv.writes': field({ summarize: ({ kv }) => summarizeList(kv?.writes, addWrite), isHarmless: isEmptiedAfterReplies }),
  'kv.reads': field({ summarize: ({ kv }) => summarizeList(kv?.reads, addRead), isHarmless: isEmptiedAfterReplies }),
  snapshot: field({ summarize: ({ snapshot }) => [snapshot?.lastIndex] }),
  locks: field({ summarize: ({ locks }) => [locks?.time] }),
  configurations: field({ summarize: ({ configurations }) => [configurations?.length] }),
} satisfies Partial<Record<StateField, Field<Summary>>>;

/** A former leader may reply to all its clients and forget them, as `onDeposed` does. */
function isEmptiedAfterReplies(_before: Summary, [length]: Summary, { state, hasRepliedToAll }: Change): boolean {
  return length === 0 && hasRepliedToAll && state.role?.kind !== 'leader';
}

export function areEqual(one: Summary, other: Summary): boolean {
  if (one.length !== other.length) return false;
  for (let i = 0; i < one.length; i++) if (one[i] !== other[i] && !Object.is(one[i], other[i])) return false;
  return true;
}

const leaderIn = (role: Role): Address | null => (role?.kind === 'follower' ? role.leader : null);

export const summarizeLog = (log: Log): Summary => summarizeList(log, addEntry);

/** A summary contains only the end of a list, because it is made for each call. Most tests have no longer lists. */
const summarizedItems = 4;

function summarizeList<Item>(list: readonly Item[], add: AddItem<Item>, summary: unknown[] = []): Summary {
  const length = list?.length;
  summary.push(length);
  for (let i = Math.max(0, length - summarizedItems); i < length; i++) {
    const item = list[i];
    if (item) add(summary, item);
  }
  return summary;
}

/** Adds the values of one item to a summary. A loop over the names of its fields would be slower. */
type AddItem<Item> = (summary: unknown[], item: Item) => void;

const addEntry: AddItem<Entry> = (summary, { term, command }) => {
  summary.push(term, command?.kind);
  if (command?.kind !== 'write') return;
  const write: { kind: string; key?: string; value?: string } = command.write;
  summary.push(command.id?.session, command.id?.seq, write?.kind, write?.key, write?.value);
};

const addPair: AddItem<StateMachine['pairs'][number]> = (summary, { key, value, flags, createIndex, modifyIndex }) =>
  summary.push(key, value, flags, createIndex, modifyIndex);

const addTombstone: AddItem<StateMachine['graves'][number]> = (summary, { key, index }) => summary.push(key, index);

const addSession: AddItem<StateMachine['sessions'][number]> = (summary, { key, seq, usedAt, answer }) => {
  const { kind, done, index } = Object(answer);
  summary.push(key, seq, usedAt, kind, done, index);
};

const addWrite: AddItem<KvState['writes'][number]> = (summary, { from, id, index, term }) =>
  summary.push(from, id?.seq, index, term);

const addRead: AddItem<KvState['reads'][number]> = (summary, { from, id, readIndex, round }) =>
  summary.push(from, id?.seq, readIndex, round);
