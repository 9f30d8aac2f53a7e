/**
 * Checks that every message, saved value and state of a Raft node has the fields of Figure 2 with the right types, so
 * that students who did not run the type checker learn which field is wrong. Additional fields and kinds of messages
 * are allowed.
 */
import { type Address, type Changes, type Protocol, type World, withChanges } from '@weekend/protocol';
import { checkPlain, checkReceiver } from '@weekend/protocol/contract-violation';
import { type Index, isValidMessage, type Message, type Raft, type Role, type State } from '@weekend/raft';
import { checkContract } from '../../failures/contract-violation.ts';
import { failure } from './check.ts';

/** Returns the expected type in the notation of TypeScript, or undefined if the value is correct. */
type Check = (value: unknown) => string | undefined;

/** The fields of each kind of message. */
type Fields = Partial<Record<string, Readonly<Record<string, Check>>>>;

export const wellFormed = (protocol: Protocol<Raft>): Protocol<Raft> => ({
  ...protocol,

  onMessage: (state, from, message, world) =>
    checkCall(state, message.kind, world, (checked) => protocol.onMessage(state, from, message, checked)),
  onTimer: (state, timer, world) =>
    checkCall(state, timer, world, (checked) => protocol.onTimer(state, timer, checked)),
});

/** The messages and timers for which no election handler runs on a leader, unless the term changes. */
const leaderEvents: readonly string[] = ['AppendEntriesReply', 'Request', 'ConfirmLeaderReply', 'heartbeat', 'confirm'];

function checkCall(state: State, event: string, world: World<Raft>, handle: (world: World<Raft>) => void): undefined {
  const { role, currentTerm: term } = state;
  /** If the call saves only the end of the log: the index before this end. Otherwise 0. */
  let appendedAfter = 0;
  const checked = withChanges(world, {
    save(changes) {
      checkChanges(changes);
      if (changes.log && 'from' in changes.log) appendedAfter = changes.log.from;
      world.save(changes);
    },
    send(to, message) {
      checkMessage(to, message);
      world.send(to, message);
    },
  });
  try {
    handle(checked);
  } catch (error) {
    // The node throws if it must apply an entry that does not exist. Reports the cause instead of this error.
    if (!(error instanceof RangeError && state.commitIndex > state.log.length)) throw error;
    throw failure('commit-beyond-log', { node: state.me, index: state.commitIndex, last: state.log.length });
  }
  checkState(state, appendedAfter);
  // The node takes a new object for a new leadership: it resets `nextIndex`, and gives up the requests of its clients.
  const stillLeads = role.kind === 'leader' && state.role.kind === 'leader' && state.currentTerm === term;
  if (stillLeads && state.role !== role && leaderEvents.includes(event))
    throw failure('role-replaced', { node: state.me, term });
}

function checkChanges(changes: Changes<Raft['Durable']>): void {
  checkFields('save', durable, changes, (name) => name in changes);
  const { log } = changes;

  for (const saved of (log && 'items' in log ? log.items : log) ?? [])
    if (saved && commandKind(saved.command?.kind)) checkFields('command', { kind: commandKind }, saved.command ?? {});
}

function checkMessage(to: Address, message: Message): void {
  checkReceiver(to);
  if (text(message?.kind)) checkFields('message', { kind: text }, message ?? {});
  const isValid = isValidMessage(message);
  if (!isValid && message.kind === 'InstallSnapshot' && message.chunk >= Math.max(1, message.chunkCount)) {
    const { kind, chunk, chunkCount } = message;
    throw failure('invalid-message', { kind, json: formatValue(message), part: { chunk, chunkCount } });
  }
  // The log has no term at a negative index, so a missing `prevLogTerm` is only a consequence.
  if (message.kind === 'AppendEntries' && message.prevLogIndex < 0) {
    const json = formatValue(message.prevLogIndex);
    throw failure('invalid-message', { kind: message.kind, json, negative: 'prevLogIndex' });
  }
  // The nodes' validation does not name the wrong field, and it leaves some fields of a reply to the client.
  if (!isValid || message.kind === 'Reply') checkFields(message.kind, messages[message.kind] ?? {}, message);
  if (!isValid) {
    const [negative, value = message] =
      Object.entries(message).find(([, each]) => typeof each === 'number' && each < 0) ?? [];
    throw failure('invalid-message', { kind: message.kind, json: formatValue(value), ...(negative && { negative }) });
  }
}

// Expected types

const text: Check = (value) => (typeof value === 'string' ? undefined : 'string');
const whole: Check = (value) => (Number.isInteger(value) ? undefined : 'integer');
const time: Check = (value) => (Number.isFinite(value) ? undefined : 'number');
const yesOrNo: Check = (value) => (typeof value === 'boolean' ? undefined : 'boolean');
const record: Check = (value) => (typeof value === 'object' && value !== null ? undefined : 'object');
const orNull =
  (check: Check): Check =>
  (value) =>
    value === null ? undefined : check(value) && `${check(value)} | null`;
const listOf =
  (check: Check): Check =>
  (value) => {
    const isRight = Array.isArray(value) && value.every((each) => check(each) === undefined);
    return isRight ? undefined : `${check(undefined)}[]`;
  };

const isEntry = (value: unknown): boolean =>
  record(value) === undefined && Number.isInteger((value as { term: unknown }).term) && 'command' in (value as object);
const entry: Check = (value) => (isEntry(value) ? undefined : 'Entry');
const commandKind: Check = (value) => (value === 'no-op' || value === 'write' ? undefined : "'no-op' | 'write'");

/** Returns the saved part of the log: all of it, or the entries after `from`. */
const entriesIn = (log: unknown): unknown => (Array.isArray(log) ? log : (log as { items?: unknown })?.items);
const tail: Check = (value) => listOf(entry)(entriesIn(value));

const candidacy = { term: whole, candidateId: text, lastLogIndex: whole, lastLogTerm: whole };
const confirming = { term: whole, round: whole };

const conflict: Check = (value) => {
  const { term, index } = (value ?? {}) as { term?: unknown; index?: unknown };
  const isRight = value === undefined || (orNull(whole)(term) === undefined && whole(index) === undefined);
  return isRight ? undefined : '{ term: integer | null; index: integer } | undefined';
};

const pair: Check = (value) => {
  const expected = { key: text, value: text, flags: whole, createIndex: whole, modifyIndex: whole };
  const isRight = !record(value) && !findWrongField(expected, value as object);
  return isRight ? undefined : `{ ${Object.keys(expected).join(', ')} }`;
};

const answers: Fields = {
  written: { done: yesOrNo, index: whole },
  read: { pairs: listOf(pair), index: whole, knownLeader: yesOrNo, lastContact: orNull(time) },
  'not-leader': { leader: orNull(text) },
  unknown: {},
  expired: {},
};

const answer: Check = (value) => {
  const { kind } = (value ?? {}) as { kind?: string };
  const fields = kind === undefined ? undefined : answers[kind];
  if (!fields) return `{ kind: ${oneOf(answers)} }`;
  const wrong = findWrongField(fields, value as object);
  return wrong && `{ kind: '${kind}'; ${wrong.name}: ${wrong.type} }`;
};

const messages: Fields = {
  RequestVote: candidacy,
  RequestVoteReply: { term: whole, voteGranted: yesOrNo },
  PreVote: candidacy,
  PreVoteReply: { term: whole, voteGranted: yesOrNo },
  AppendEntries: {
    term: whole,
    leaderId: text,
    prevLogIndex: whole,
    prevLogTerm: whole,
    entries: listOf(entry),
    leaderCommit: whole,
  },
  AppendEntriesReply: { term: whole, success: yesOrNo, matchIndex: whole, conflict },
  InstallSnapshot: { term: whole, leaderId: text, snapshot: record, chunk: whole, chunkCount: whole, data: text },
  InstallSnapshotReply: { term: whole, lastIndex: whole, nextChunk: whole },
  ConfirmLeader: confirming,
  ConfirmLeaderReply: confirming,
  Reply: { id: record, answer },
};

const durable = { currentTerm: whole, votedFor: orNull(text), log: tail };

const node = { currentTerm: whole, votedFor: orNull(text), log: record, role: record, commitIndex: whole };

const roles: Fields = {
  follower: { leader: orNull(text) },
  candidate: { votes: listOf(text) },
  leader: { nextIndex: record, matchIndex: record },
} satisfies Record<Role['kind'], unknown>;

/** Checks only the new entries, because the whole log would take too long. */
function checkState(state: State, appendedAfter: Index): void {
  const { currentTerm, votedFor, log, role, commitIndex } = state;
  // This runs after each call, and `checkFields` reads the fields more slowly.
  if (
    node.currentTerm(currentTerm) ??
    node.votedFor(votedFor) ??
    node.log(log) ??
    node.role(role) ??
    node.commitIndex(commitIndex)
  )
    checkFields('state', node, state);
  if (!roles[state.role.kind]) checkFields('state.role', { kind: () => oneOf(roles) }, state.role);
  checkFields('state.role', roles[state.role.kind] ?? {}, state.role);
  const last = appendedAfter - 1;
  if (last >= 0 && last < log.length && !isEntry(log[last]))
    throw failure('invalid-entry', { node: state.me, index: last + 1, json: formatValue(log[last]), role: role.kind });
}

/** Throws if the state is malformed. Also checks each entry of the log, which would be too slow for the suites. */
export function checkWholeState(state: State): void {
  const { me, log, commitIndex } = state;
  checkState(state, Array.isArray(log) ? log.findIndex((each) => !isEntry(each)) + 1 : 0);
  checkFields('state', { log: listOf(entry), lastApplied: whole, peers: listOf(text) }, state);
  for (const { command } of log) checkFields('command', { kind: commandKind }, command ?? {});
  if (commitIndex > log.length) throw failure('commit-beyond-log', { node: me, index: commitIndex, last: log.length });
  checkPlain(state, 'state');
}

const oneOf = (kinds: Fields): string =>
  Object.keys(kinds)
    .map((kind) => `'${kind}'`)
    .join(' | ');

function checkFields(path: string, checks: Readonly<Record<string, Check>>, value: object, matters?: Matters): void {
  const wrong = findWrongField(checks, value, matters);
  if (!wrong) return;
  const { name, found, type } = wrong;
  // The wrong field of one entry says more than the type of the whole list.
  const entries = type === 'Entry[]' && entriesIn(found);
  const wrongEntry = Array.isArray(entries) && entries.find((each) => !record(each) && !isEntry(each));
  if (wrongEntry) checkFields('entry', { term: whole, command: record }, wrongEntry);
  checkContract(false, 'wrong-type', { path: `${path}.${name}`, value: formatValue(found), type });
}

/** Returns JSON that also shows NaN and Infinity, which `JSON.stringify` writes as null. Cuts the middle of a long value. */
export const formatValue = (value: unknown): string =>
  `${JSON.stringify(value, (_name, each) => (typeof each === 'number' && !Number.isFinite(each) ? `<${each}>` : each))}`
    .replaceAll(/"<(NaN|-?Infinity)>"/g, '$1')
    .replace(/^(.{150}).{50,}(.{80})$/s, '$1 … $2');

type Matters = (name: string) => boolean;

/** Returns the first field with a wrong value. */
function findWrongField(checks: Readonly<Record<string, Check>>, value: object, matters?: Matters) {
  for (const name in checks) {
    const found = (value as Record<string, unknown>)[name];
    const type = (matters?.(name) ?? true) ? checks[name]?.(found) : undefined;
    if (type !== undefined) return { name, found, type };
  }
  return undefined;
}
