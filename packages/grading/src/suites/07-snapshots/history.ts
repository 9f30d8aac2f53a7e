/** The log that every scenario of this stage commits, and the resulting data, members and snapshots at each index. */
import {
  type AppendEntries,
  type Command,
  type Entry,
  emptyMachine,
  encodeMachine,
  type Index,
  type InstallSnapshot,
  type Members,
  type StateMachine,
  sorted,
  type Term,
  termRanges,
  type Write,
} from '@weekend/raft';
import { heartbeat } from '../raft/messages.ts';
import { applyCommand } from '../raft/plain-key-value.ts';

/** The current term of every scenario. No entry is of this term. */
export const term: Term = 6;

/** The size of each part of a snapshot in characters. The data of a few keys has several parts. */
export const chunkSize = 100;

/** A size with which every snapshot of these tests has one part. */
export const onePart = 10_000;

const nodes = ['n1', 'n2', 'n3'];

const changes: Record<Index, Members> = {
  3: { version: 1, voters: nodes, learners: ['n4'] },
  17: { version: 2, voters: [...nodes, 'n4'], learners: [] },
};

type PutOptions = { cas?: Index; flags?: number };

const put = (session: string | null, seq: number, key: string, value: string, more: PutOptions = {}) =>
  write(session, seq, { kind: 'put', key, value, flags: 0, ...more });

const write = (session: string | null, seq: number, change: Write): Command => ({
  kind: 'write',
  id: { session, seq },
  write: change,
});

const members = (index: Index): Command => ({ kind: 'no-op', members: membersAfter(index) });

/**
 * Several clients write and delete keys. Some writes are repeated, because a client has sent its request again. Others have
 * no session, so they must not run twice.
 */
const commands: readonly Command[] = [
  put('c1', 1, 'k0', 'v1'),
  put('c2', 1, 'k1', 'v2'),
  members(3),
  put('c2', 2, 'k1', 'v4'),
  put('c1', 2, 'k0', 'v5'),
  put(null, 1, '10', '', { flags: 7 }),
  write(null, 1, { kind: 'delete', key: 'k0' }),
  put(null, 1, '__proto__', 'v8'),
  // Fails, because the key exists. If entries 9 and 10 are applied again, the key exists afterwards.
  put(null, 1, '__proto__', 'v9', { cas: 0 }),
  write(null, 1, { kind: 'delete', key: '__proto__', cas: 8 }),
  put('c1', 2, 'k0', 'v5'),
  put('c3', 1, '2', 'v12', { flags: 3 }),
  put('c4', 1, '__proto__', 'v13'),
  put('c2', 2, 'k1', 'v4'),
  put('c5', 1, 'k0', 'v15'),
  write(null, 1, { kind: 'delete-tree', prefix: '' }),
  members(17),
  put('c2', 3, 'k1', 'v18'),
  put('c3', 1, '2', 'v12', { flags: 3 }),
  put('c1', 3, 'k0', 'v20'),
  // Leaves room for two snapshots at the longest interval that the task allows, and for entries after them.
  ...[4, 5, 6, 7, 8].map((seq) => put('c1', seq, 'k0', `v${17 + seq}`)),
];

const firstTerms = [1, 1, 1, 2, 2, 2, 2, 4, 4, 4, 4, 4];

export const history: readonly Entry[] = commands.map((command, i) => ({ term: firstTerms[i] ?? 5, command }));

/** Returns the term of a committed entry. A leader of the next term appends a no-op after `history`. */
export const termOf = (index: Index): Term => (index > history.length ? term + 1 : (history[index - 1]?.term ?? 0));

/** Whether the store of the running scenario sets `changedAt` and `graves`. The main path of stage 05 sets neither. */
let tracksChanges = true;

export function withStore(isTracking: boolean, scenario: () => void): void {
  tracksChanges = isTracking;
  try {
    scenario();
  } finally {
    tracksChanges = true;
  }
}

/** Stores a tombstone for the last deleted key, as the real key-value store does for all of them. */
export function trackChange({ pairs, graves }: StateMachine, command: Command, index: Index): Partial<StateMachine> {
  if (!tracksChanges) return { changedAt: 0 };
  const key = command.kind === 'write' && command.write.kind === 'delete' ? command.write.key : undefined;
  if (key === undefined || sorted.find(pairs, key)) return {};
  return { graves: [{ key, index }], graveless: graves[0]?.index ?? 0 };
}

/** Returns the key-value data after the first `index` entries. */
export function machineAt(index: Index): StateMachine {
  const machine = emptyMachine();
  for (const [i, { command }] of history.slice(0, index).entries()) {
    applyCommand(machine, command, i + 1);
    Object.assign(machine, trackChange(machine, command, i + 1));
  }
  return machine;
}

const machines: Record<string, StateMachine> = {};

/** Returns `machineAt(index)` from a cache. Do not pass it to a handler, which could change it. */
export const expectedMachine = (index: Index): StateMachine =>
  (machines[`${tracksChanges} ${index}`] ??= machineAt(index));

export function membersAfter(index: Index): Members {
  const latest = Object.keys(changes).findLast((at) => Number(at) <= index);
  return (latest && changes[Number(latest)]) || { version: 0, voters: nodes, learners: [] };
}

/** Returns the message of the leader n2 with the entries after `prevLogIndex`, up to `end`. */
export function appendEntries(prevLogIndex: Index, end: Index, leaderCommit: Index): AppendEntries {
  const [prevLogTerm, entries] = [history[prevLogIndex - 1]?.term ?? 0, history.slice(prevLogIndex, end)];
  return { ...heartbeat(term, 'n2'), prevLogIndex, prevLogTerm, entries, leaderCommit };
}

/** Returns the messages with which a leader (n2 in the current term, n3 in other terms) sends its snapshot of the first `lastIndex` entries. */
export function partsOfSnapshot(lastIndex: Index, leaderTerm: Term = term, size = chunkSize): InstallSnapshot[] {
  const chunks = encodeMachine(expectedMachine(lastIndex), size);
  const snapshot = {
    lastIndex,
    lastTerm: history[lastIndex - 1]?.term ?? 0,
    members: membersAfter(lastIndex),
    terms: termRanges([...history], lastIndex),
  };
  const header = { term: leaderTerm, leaderId: leaderTerm === term ? 'n2' : 'n3', snapshot };
  return chunks.map((data, chunk) => ({ kind: 'InstallSnapshot', ...header, chunk, chunkCount: chunks.length, data }));
}
