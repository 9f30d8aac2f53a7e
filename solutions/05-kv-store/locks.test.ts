/**
 * Tests that sessions, locks and transactions work with every correct key-value stage, always with the same results.
 */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { listFolder } from '@weekend/grading/list-folder';
import { type Protocol, runHandler, Turn } from '@weekend/protocol';
import {
  heartbeatOnlyReplication,
  type KeyOperation,
  type KeyValue,
  type LockAnswer,
  type LockOperation,
  type Pair,
  type Raft,
  raftNode,
  type State,
} from '@weekend/raft';
import { expect, test } from 'vitest';
import { kvStore as reference } from './kv-store.ts';

const folder = join(import.meta.dirname, 'variants');
const variants = listFolder(folder).filter((name) => name.endsWith('.ts'));
const files: [name: string, load: () => Promise<{ kvStore: KeyValue }>][] = [
  ['the reference', () => Promise.resolve({ kvStore: reference })],
  ...variants.map((name): [string, () => Promise<{ kvStore: KeyValue }>] => [
    name,
    () => import(pathToFileURL(join(folder, name)).href),
  ]),
];

/** A cluster of one node, which commits each entry at once. Time passes only when the test says so. */
class OneNode {
  readonly #node: Protocol<Raft>;
  #state: State | undefined;
  #seq = 0;
  now = 1_000;

  constructor(keyValue: KeyValue) {
    this.#node = raftNode({
      election: {
        onNewerTerm() {},
        onElectionTimeout(state) {
          state.currentTerm += 1;
          state.role = { kind: 'leader', nextIndex: {}, matchIndex: {} };
        },
        onRequestVote() {},
        onRequestVoteReply() {},
        onLeaderHeard() {},
      },
      replication: {
        ...heartbeatOnlyReplication,
        onCommand(state, command) {
          state.log.push({ term: state.currentTerm, command });
          state.commitIndex = state.log.length;
          return state.log.length;
        },
      },
      keyValue,
    });
    this.#run({ kind: 'start', me: 'n1', peers: [], saved: {} });
    this.#run({ kind: 'timer', timer: 'election' });
  }

  lock(ask: LockOperation, seq = ++this.#seq): LockAnswer | undefined {
    const turn = this.#run({
      kind: 'message',
      from: 'c',
      message: { kind: 'LockRequest', id: { session: 'c', seq }, ask },
    });
    const reply = turn.sends.map(({ message }) => message).find(({ kind }) => kind === 'NodeReply');
    return reply?.kind === 'NodeReply' ? (reply.answer as LockAnswer) : undefined;
  }

  /** Returns the results of a transaction, or its errors if it failed. */
  txn(...operations: Partial<KeyOperation>[]): string[] | Pair[] {
    const blank: KeyOperation = { verb: 'get', key: 'k', value: '', flags: 0, index: 0, session: '' };
    const answer = this.lock({ kind: 'transaction', operations: operations.map((each) => ({ ...blank, ...each })) });
    if (answer?.kind !== 'transaction') throw new Error(`Expected the result of a transaction, got ${answer?.kind}`);
    return answer.errors.length > 0 ? answer.errors.map(({ what }) => what) : answer.results;
  }

  create(key: string, options: { ttl?: number; lockDelay?: number; behavior?: 'release' | 'delete' } = {}): void {
    const session = { key, name: '', node: 'n1', ttl: 0, lockDelay: 0, behavior: 'release' as const, ...options };
    this.lock({ kind: 'session-create', session });
  }

  /** Moves the clock of the test forward, and then lets the leader send a heartbeat. */
  wait(milliseconds: number): void {
    this.now += milliseconds;
    this.#run({ kind: 'timer', timer: 'heartbeat' });
  }

  get(key: string): Pair | undefined {
    return this.#state?.kv.machine.pairs.find((pair) => pair.key === key);
  }

  holder(key = 'k'): string | null | undefined {
    const [pair] = this.txn({ verb: 'get', key }) as Pair[];
    return pair?.lock?.session;
  }

  #run(call: Parameters<typeof runHandler<Raft>>[2]): Turn<Raft> {
    const turn = new Turn<Raft>(this.now, () => 0);
    this.#state = runHandler(this.#node, this.#state, call, turn);
    return turn;
  }
}

test.each(files)('%s: a lock has one holder, and releasing it changes the index of the key', async (_name, load) => {
  const node = new OneNode((await load()).kvStore);
  for (const session of ['a', 'b']) node.create(session);
  const acquire = (session: string) => node.txn({ verb: 'lock', session, value: 'v' });
  expect(acquire('nobody')).toEqual(['invalid session "nobody"']);
  expect(acquire('a')).toMatchObject([{ key: 'k', value: '', lock: { session: 'a', lockIndex: 1 } }]);
  expect(acquire('b')).toEqual(['failed to lock key "k", lock is already held']);
  expect(acquire('a')).toMatchObject([{ lock: { session: 'a', lockIndex: 1 } }]);
  expect(node.txn({ verb: 'unlock', session: 'b' })[0]).toContain("lock isn't held");
  node.txn({ verb: 'set', value: 'w' });
  expect(node.holder()).toBe('a');

  const before = node.get('k')?.modifyIndex as number;
  expect(node.txn({ verb: 'unlock', session: 'a', value: 'w' })).toHaveLength(1);
  expect(node.get('k')).toMatchObject({ value: 'w', flags: 0 });
  expect(node.get('k')?.modifyIndex).toBeGreaterThan(before);
  expect(acquire('b')).toMatchObject([{ lock: { session: 'b', lockIndex: 2 } }]);

  // A deleted key loses its lock, also when it is created again.
  node.txn({ verb: 'delete' });
  node.txn({ verb: 'set', value: 'x' });
  expect(node.holder()).toBeNull();
});

test.each(files)(
  '%s: a session ends after its time, not before, and then the lock delay applies',
  async (_name, load) => {
    const node = new OneNode((await load()).kvStore);
    node.create('a', { ttl: 10_000, lockDelay: 5_000 });
    node.create('b');
    node.create('c', { behavior: 'delete' });
    node.txn({ verb: 'lock', session: 'a' }, { verb: 'lock', session: 'c', key: 'deleted' });
    node.wait(15_000);
    node.lock({ kind: 'session-renew', session: 'a' });
    node.wait(19_999);
    expect(node.holder()).toBe('a');
    node.wait(1);
    expect(node.holder()).toBeNull();
    expect(node.lock({ kind: 'session-renew', session: 'a' })).toMatchObject({ sessions: [] });
    expect(node.txn({ verb: 'lock', session: 'b' })).toEqual(['failed to lock key "k" due to lock delay']);
    node.wait(5_000);
    expect(node.txn({ verb: 'lock', session: 'b' })).toHaveLength(1);
    node.lock({ kind: 'session-destroy', session: 'c' });
    expect(node.get('deleted')).toBeUndefined();
  },
);

test.each(files)('%s: a transaction is applied completely or not at all, and only once', async (_name, load) => {
  const node = new OneNode((await load()).kvStore);
  node.txn({ verb: 'set', key: 'a', value: '1' }, { verb: 'set', key: 'b', value: '2', flags: 7 });
  const index = node.get('a')?.modifyIndex as number;
  expect(
    node.txn(
      { verb: 'set', key: 'a', value: 'lost' },
      { verb: 'delete-tree', key: '' },
      { verb: 'get', key: 'a' },
      { verb: 'cas', key: 'b', index: 1 },
      { verb: 'check-index', key: 'x' },
    ),
  ).toEqual([
    'key "a" doesn\'t exist',
    'failed to set key "b", index is stale',
    'failed to check index, key "x" doesn\'t exist',
  ]);
  expect(node.get('a')).toMatchObject({ value: '1', modifyIndex: index });

  const results = node.txn(
    { verb: 'check-not-exists', key: 'c' },
    { verb: 'cas', key: 'a', index, value: '3' },
    { verb: 'get', key: 'a' },
    { verb: 'delete', key: 'b' },
    { verb: 'set', key: 'b', value: '4' },
    { verb: 'get-tree', key: '' },
    { verb: 'get-or-empty', key: 'c' },
  ) as Pair[];
  expect(results.map(({ key, value }) => `${key}=${value}`)).toEqual(['a=', 'a=3', 'b=', 'a=3', 'b=4', 'c=']);
  const b = node.get('b') as Pair;
  expect(b).toMatchObject({ value: '4', flags: 0, createIndex: b.modifyIndex });

  const repeated = { kind: 'transaction', operations: [] } as const;
  expect(node.lock(repeated, 3)).toMatchObject({ kind: 'transaction', results: expect.any(Array) });
  expect(node.lock(repeated, 2)).toEqual({ kind: 'expired' });
});
