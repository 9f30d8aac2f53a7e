/**
 * Checks a node's data and log against the committed entries. They must match at any time, whatever the node has
 * received.
 */
import { findDifference } from '@weekend/protocol';
import {
  type Durable,
  type Index,
  machineOf,
  type SnapshotRequest,
  type State,
  type StateMachine,
  termAt,
} from '@weekend/raft';
import type { CheckFailed } from '../check.ts';
import { check, failure } from './check.ts';
import { machineAt, membersAfter, term, termOf } from './history.ts';

/** Returns what is wrong with a node. Up to `stored`, its log must be equal to that of the other nodes. */
export function findWrongState(state: State, stored: Index = state.commitIndex): CheckFailed | undefined {
  const { me: node, log, lastApplied, commitIndex } = state;
  if (lastApplied > commitIndex) return failure('applied-uncommitted', { node, lastApplied, commitIndex });
  const field = wrongField(state.kv.machine, lastApplied);
  if (field) return failure('wrong-data', { node, field, lastApplied });
  for (let index = 1; index <= stored; index++) {
    const [found = null, expected] = [termAt(log, index), termOf(index)];
    if (found !== expected) return failure('wrong-entry', { node, index, found, expected });
  }
  return undefined;
}

/** Checks that a node would restart with the same log, and that its snapshot is correct. */
export function checkDisk({ me: node, state, disk }: { me: string; state: State; disk: Partial<Durable> }): void {
  const { snapshot, log = [], currentTerm, votedFor } = disk;
  // Every scenario starts after the node has voted for n2.
  const hasVote = state.currentTerm !== term || (currentTerm === term && votedFor === 'n2');
  check(hasVote, 'vote-lost', { node, term, voted: 'n2' });
  const start = snapshot?.lastIndex ?? 0;
  const known = state.snapshot?.lastIndex ?? 0;
  check(known === start, 'snapshot-differs', { node, onDisk: start, inMemory: known });
  const [onDisk, inMemory] = [start + log.length, state.log.length];
  check(onDisk === inMemory, 'disk-differs', { node, onDisk, inMemory });
  for (const [i, entry] of log.entries())
    check(entry.term === termAt(state.log, start + i + 1), 'entry-on-disk-differs', { node, index: start + i + 1 });
  if (!snapshot) return;
  checkLastTerm(node, snapshot);
  checkContent(node, { ...snapshot, machine: machineOf(snapshot.chunks) }, start);
}

/** Checks that a snapshot contains the data and the members after `index` entries. */
export function checkContent(node: string, { machine, members }: SnapshotRequest, index: Index): void {
  const field = wrongField(machine, index);
  check(!field, 'snapshot-data', { node, index, field: field ?? '' });
  const expected = membersAfter(index);
  const path = findDifference(members ?? {}, expected, 'members')?.split(/[.[]/)[1] ?? 'voters';
  if (!findDifference(members, expected, 'members')) return;
  const [found = '', right = ''] = [members, expected].map((each) => formatField(Reflect.get(Object(each), path)));
  throw failure('snapshot-member-field', { node, index, field: path, found, expected: right });
}

const formatField = (value: unknown): string => (Array.isArray(value) ? `[${value.join(', ')}]` : String(value));

export function checkLastTerm(
  node: string,
  { lastIndex: index, lastTerm }: Pick<SnapshotRequest, 'lastIndex' | 'lastTerm'>,
): void {
  const expected = termOf(index);
  check(lastTerm === expected, 'wrong-last-term', { node, index, found: lastTerm ?? null, expected });
}

/** Returns the first field of the key-value data that differs from the expected data after `index` entries. */
function wrongField(machine: StateMachine, index: Index): string | undefined {
  const difference = findDifference(machine ?? {}, machineAt(index), 'machine');
  return difference?.split(/[.[]/)[1];
}
