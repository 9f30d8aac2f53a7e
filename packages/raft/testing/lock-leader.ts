/** A leader with the rules for locks and a minimal key-value stage. */
import * as sorted from '../src/kv/sorted-list.ts';
import type { KeyOperation, LockOperation, NewLockSession } from '../src/locks/lock-messages.ts';
import { lockRules } from '../src/locks/lock-rules.ts';
import type { Entry } from '../src/log.ts';
import type { Node } from '../src/rules.ts';
import type { State } from '../src/state.ts';
import { leader, testNode } from './test-node.ts';

function applyEntry({ kv: { machine } }: State, { command }: Entry, index: number): undefined {
  if (command.kind !== 'write') return;
  const { write } = command;
  if (write.kind === 'delete-tree') machine.pairs = machine.pairs.filter(({ key }) => !key.startsWith(write.prefix));
  else if (write.kind === 'delete') sorted.remove(machine.pairs, write.key);
  else {
    const createIndex = sorted.find(machine.pairs, write.key)?.createIndex ?? index;
    sorted.put(machine.pairs, {
      key: write.key,
      value: write.value,
      flags: write.flags,
      createIndex,
      modifyIndex: index,
    });
  }
}

/** Returns a leader that appends each request. `commit` applies the entries, and returns the answers to the client. */
export function startLeader(fields: Partial<State> = {}) {
  const onCommand = (state: State, command: Entry['command']) => state.log.push({ term: state.currentTerm, command });
  const apply = ({ state }: Node, entry: Entry, index: number): void => {
    applyEntry(state, entry, index);
    state.lastApplied = index;
  };
  const node = testNode(
    lockRules,
    { role: leader(), peers: [], ...fields },
    { stages: { replication: { onCommand }, keyValue: { apply: applyEntry } }, inner: { apply } },
  );
  const { state, run } = node;
  const commit = (): unknown[] =>
    state.log
      .slice(state.lastApplied)
      .flatMap((entry) => run('apply', entry, state.lastApplied + 1))
      .flatMap(([name, , reply]) => (name === 'send' ? (reply as { answer: object }).answer : []));
  const request = (ask: LockOperation, id = { session: `c${state.log.length}`, seq: 1 }) =>
    run('deliver', 'c', { kind: 'LockRequest', id, ask });
  function ask(...given: Parameters<typeof request>): unknown {
    request(...given);
    return commit().at(-1);
  }
  return {
    ...node,
    request,
    commit,
    ask,
    create: (key: string, more: Partial<NewLockSession> = {}) =>
      ask({ kind: 'session-create', session: { ...newSession, key, ...more } }),
    lock: (key: string, session: string) => ask(transaction({ verb: 'lock', key, session })),
    /** Returns the number of entries that two heartbeats at this time append. */
    passTo(now: number): number {
      const before = state.log.length;
      node.world.now = now;
      for (const _ of [1, 2])
        if (run('heartbeat').at(-1)?.join() !== 'heartbeat')
          throw new Error('The heartbeat of the other rules did not run last');
      commit();
      return state.log.length - before;
    },
    sessions: () => state.locks?.sessions.map(({ key }) => key).join(),
    holders: () => state.locks?.locks.map(({ key, session }) => `${key}:${session}`).join(),
  };
}

export const newSession: NewLockSession = { key: 's', name: '', node: 'n1', ttl: 0, lockDelay: 0, behavior: 'release' };

export const transaction = (...operations: Partial<KeyOperation>[]): LockOperation => ({
  kind: 'transaction',
  operations: operations.map((each) => ({
    verb: 'set',
    key: 'a',
    value: 'x',
    flags: 0,
    index: 0,
    session: '',
    ...each,
  })),
});
