/**
 * Checks a node's data and log against the committed entries. They must match at any time, whatever the node has
 * received.
 */
import type { Sent } from '@weekend/protocol';
import { type Index, machineOf, type Raft, type SnapshotRequest, type State, termAt } from '@weekend/raft';
import type { CheckFailed } from '../../check.ts';
import type { TestNode } from '../../test-node.ts';
import { ofKind } from '../raft/messages.ts';
import { check, failure } from './check.ts';
import { expectedMachine, membersAfter, termOf } from './history.ts';
import { findWrongField, type WrongField } from './wrong-field.ts';

export type Node = TestNode<Raft>;

/** Returns what is wrong with a node. Up to `stored`, its log must be equal to that of the other nodes. */
export function findWrongState(state: State, stored: Index = state.commitIndex): CheckFailed | undefined {
  const { me: node, log, lastApplied, commitIndex } = state;
  if (lastApplied > commitIndex) return failure('applied-uncommitted', { node, lastApplied, commitIndex });
  const wrong = findWrongField({ ...state.kv.machine }, expectedMachine(lastApplied));
  if (wrong) return failure('wrong-machine', { node, lastApplied, ...wrong, field: `state.kv.machine.${wrong.field}` });
  for (let index = 1; index <= stored; index++) {
    const [found = null, expected] = [termAt(log, index), termOf(index)];
    if (found !== expected) return failure('wrong-entry', { node, index, found, expected });
  }
  return undefined;
}

/** Returns the mistake of a node that confirms an entry that it does not store. */
export function findWrongReply({ me: node, log }: State, sent: readonly Sent<Raft>[]): CheckFailed | undefined {
  for (const { message } of ofKind('AppendEntriesReply', sent)) {
    const { success, matchIndex: index } = message;
    const [found = null, expected] = [termAt(log, index), termOf(index)];
    if (success && found !== expected) return failure('wrong-match-index', { node, index, found, expected });
  }
  return undefined;
}

export function checkState({ state }: Node, stored?: Index): void {
  const wrong = findWrongState(state, stored);
  if (wrong) throw wrong;
}

/** Checks a node that has just started with a snapshot on its disk. `stored`: the last index of its log before the restart. */
export function checkRestored(node: Node, stored: Index): void {
  const { me, state, disk } = node;
  const expected = disk.snapshot?.lastIndex ?? 0;
  for (const field of ['lastApplied', 'commitIndex'] as const)
    check(state[field] === expected, 'not-restored', { node: me, field, found: state[field] ?? null, expected });
  checkState(node, stored);
  checkDisk(node);
}

/** Checks the fields of a message that `expected` names. */
export function checkFields(node: string, message: Raft['Message'], expected: object): void {
  const wrong = findWrongField(message, { ...message, ...expected });
  if (wrong) throw failure('wrong-sent-field', { node, kind: message.kind, ...wrong });
}

/** Checks that a node would restart with the same log, and that its snapshot is correct. `hasReceived`: a part has just arrived. */
export function checkDisk({ me: node, state, disk }: Node, hasReceived = false): void {
  const { snapshot, log = [] } = disk;
  const start = snapshot?.lastIndex ?? 0;
  const known = state.snapshot?.lastIndex ?? 0;
  check(known === start, 'snapshot-differs', { node, onDisk: start, inMemory: known });
  const end = Math.max(start + log.length, state.log.length);
  for (let index = Math.min(start, state.log.length) + 1; index <= end; index++)
    check(index > start && log[index - start - 1]?.term === termAt(state.log, index), 'log-not-saved', { node, index });
  if (!snapshot) return;
  const wrongTerm = hasReceived && findWrongField({ lastTerm: snapshot.lastTerm }, { lastTerm: termOf(start) });
  if (!hasReceived) checkLastTerm(node, snapshot);
  const wrong = wrongTerm || findWrongContent({ ...snapshot, machine: machineOf(snapshot.chunks) }, start);
  if (wrong)
    throw failure(hasReceived ? 'wrong-installed-field' : 'wrong-snapshot-field', { node, index: start, ...wrong });
}

/** Returns the field in which a snapshot differs from the data and the members after `index` entries. */
export function findWrongContent({ machine, members }: SnapshotRequest, index: Index): WrongField | undefined {
  const found = { machine: { ...machine }, members: { ...members } };
  return findWrongField(found, { machine: expectedMachine(index), members: membersAfter(index) });
}

export function checkLastTerm(node: string, { lastIndex: index, lastTerm }: Omit<SnapshotRequest, 'machine'>): void {
  const expected = termOf(index);
  check(lastTerm === expected, 'wrong-last-term', { node, index, found: lastTerm ?? null, expected });
}
