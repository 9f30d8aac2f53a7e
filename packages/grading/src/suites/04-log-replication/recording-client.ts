/**
 * Replaces the key-value stage in the tests of replication: proposes each request, and records one line for each
 * applied entry, to compare it with the log.
 */
import { copyPlainData, findDifference } from '@weekend/protocol';
import { type Command, emptyKeyValueStore, type Index, type KeyValue, type Request, type State } from '@weekend/raft';
import type { CheckFailed } from '../../check.ts';
import { failure } from './check.ts';

/** The data that this key-value stage adds to a node's state. */
interface Kept extends State {
  applied?: { index: Index; command: Command }[];
  /** Students see this name among the changed fields of an event. */
  resultOfOnCommand?: Index | null | undefined;
}

export const recordingClient: KeyValue = {
  ...emptyKeyValueStore,

  onRequest(state: Kept, _from, { id, ask }, _world, propose) {
    state.resultOfOnCommand = propose(ask.kind === 'put' ? { kind: 'write', id, write: ask } : { kind: 'no-op' });
  },

  apply(state: Kept, { command }, index) {
    (state.applied ??= []).push({ index, command: copyPlainData(command) });
  },
};

/** Creates a client's request to write `value`. Without a value, it is a read, for which the node proposes a no-op. */
export const createRequest = (value?: string): Request => ({
  kind: 'Request',
  id: { session: null, seq: 1 },
  ask: value === undefined ? { kind: 'get', key: 'x', mode: 'consistent' } : { kind: 'put', key: 'x', value, flags: 0 },
});

/** Returns the value that a log entry writes, if it contains a client's request. */
export const valueIn = (command: Command): string | undefined =>
  command.kind === 'write' && command.write.kind === 'put' ? command.write.value : undefined;

/** Returns the last result of `onCommand`, which is undefined after a missing `return`. */
export const answered = (state: State): Index | null | undefined => (state as Kept).resultOfOnCommand;

/** Checks that the applied entries after `from` are still in the log. Returns the first mistake, or undefined. */
export function findWronglyApplied(state: State, from = 0): CheckFailed | undefined {
  const { me: node, log, applied = [] } = state as Kept;
  for (const { index, command } of applied.slice(from))
    if (findDifference(command, log[index - 1]?.command, 'command'))
      return failure('applied-entry-changed', { node, index });
  return undefined;
}

/** Returns the number of entries that a node has applied. */
export const appliedBy = (state: State): number => (state as Kept).applied?.length ?? 0;
