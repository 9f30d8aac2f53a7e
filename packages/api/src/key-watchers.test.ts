/** Tests that a write wakes only the requests whose data may have changed. */
import type { Entry, LockOperation, Read, State, Write } from '@weekend/raft';
import { expect, test } from 'vitest';
import { KeyWatchers } from './key-watchers.ts';

const forever = new AbortController().signal;

const written = (...writes: Write[]): State => {
  const log: Entry[] = writes.map((write) => ({
    term: 1,
    command: { kind: 'write', id: { session: null, seq: 1 }, write },
  }));
  return { log, lastApplied: log.length } as Partial<State> as State;
};

const put = (key: string): Write => ({ kind: 'put', key, value: '', flags: 0 });
const get = (key: string): Read => ({ kind: 'get', key, mode: 'default' });
const list = (prefix: string): Read => ({ kind: 'list', prefix, mode: 'default' });

/** Returns whether `write` wakes a request that waits for a change of the data that `read` returns. */
async function wakesWatcher(read: Read, write: Write): Promise<boolean> {
  const watches = new KeyWatchers();
  let woken = false;
  void watches.change(read, forever).then(() => {
    woken = true;
  });
  watches.onTurns(written(write));
  await Promise.resolve();
  return woken;
}

test.each<[Read, Write, boolean]>([
  [get('a'), put('a'), true],
  [get('a'), put('ab'), false],
  [get('a'), { kind: 'delete', key: 'a' }, true],
  [get('a/b'), { kind: 'delete-tree', prefix: 'a/' }, true],
  [get('a'), { kind: 'delete-tree', prefix: 'a/' }, false],
  [list('a/'), put('a/b'), true],
  [list('a/'), put('b'), false],
  [list('a/'), { kind: 'delete-tree', prefix: 'a/b' }, true],
  [list('a/b'), { kind: 'delete-tree', prefix: 'a/' }, true],
  [list('a/'), { kind: 'delete-tree', prefix: 'b' }, false],
  [list(''), { kind: 'delete-tree', prefix: 'b' }, true],
])('watcher of %j, then %j: woken = %s', async (read, write, expected) => {
  expect(await wakesWatcher(read, write)).toBe(expected);
});

test('entries that were applied before the watch started do not wake the watcher', async () => {
  const watches = new KeyWatchers();
  watches.onTurns(written(put('a')));
  const order: string[] = [];
  const woken = watches.change(get('a'), forever).then(() => order.push('woken'));
  watches.onTurns(written(put('a')));
  await Promise.resolve();
  order.push('another turn');
  watches.onTurns(written(put('a'), put('a')));
  await woken;
  expect(order).toEqual(['another turn', 'woken']);
});

test('entries that are compacted unseen wake all watchers', async () => {
  const watches = new KeyWatchers();
  const state = written(put('a'), put('a'));
  const members = { version: 0, voters: ['n1'], learners: [] };
  const waiting = watches.change(get('b'), forever);
  watches.onTurns({ ...state, snapshot: { lastIndex: 2, lastTerm: 1, members, terms: [], chunks: [] } });
  await waiting;
});

test('aborting the signal ends the watch', async () => {
  const abort = new AbortController();
  const waiting = new KeyWatchers().change(get('a'), abort.signal);
  abort.abort();
  await waiting;
});

test('sessions and transactions wake only the queries for the keys that they change', async () => {
  const watches = new KeyWatchers();
  const woken: string[] = [];
  for (const key of ['set', 'get', 'released', 'other'])
    void watches.change(get(key), forever).then(() => woken.push(key));
  const operations = (['set', 'get'] as const).map((verb) => ({
    verb,
    key: verb,
    value: '',
    flags: 0,
    index: 0,
    session: '',
  }));
  const asks: LockOperation[] = [
    { kind: 'session-renew', session: 's' },
    { kind: 'transaction', operations },
    { kind: 'session-expire' },
  ];
  const id = { session: null, seq: 0 };
  const log = asks.map((ask): Entry => ({ term: 1, command: { kind: 'no-op', lock: { at: 0, id, ask } } }));
  watches.onTurns({
    ...written(),
    log,
    lastApplied: 3,
    releasedKeys: { since: 0, entries: [{ index: 3, keys: ['released'] }] },
  });
  await Promise.resolve();
  expect(woken).toEqual(['set', 'released']);
});

/** Starts watches with these names. The result returns those that were woken since its last call. */
function watchAll(watches: Record<string, Promise<void>>): () => Promise<string[]> {
  const woken: string[] = [];
  for (const [name, change] of Object.entries(watches)) void change.then(() => woken.push(name));
  return () => Promise.resolve().then(() => woken.splice(0).sort());
}

test('the end of one watch does not end another one of the same key, and an aborted signal starts none', async () => {
  const [watchers, abort] = [new KeyWatchers(), new AbortController()];
  const signals = { first: forever, second: abort.signal, aborted: AbortSignal.abort() };
  const woken = watchAll(
    Object.fromEntries(Object.entries(signals).map(([name, signal]) => [name, watchers.change(get('a'), signal)])),
  );
  abort.abort();
  expect(await woken()).toEqual(['aborted', 'second']);
  watchers.onTurns(written(put('a')));
  expect(await woken()).toEqual(['first']);
});

test('a query of sessions wakes when they change, and all queries wake when the leader is lost', async () => {
  const watchers = new KeyWatchers();
  const start = () => watchAll({ key: watchers.change(get('a'), forever), sessions: watchers.sessionChange(forever) });
  const state = { ...written(), locks: { sessionsChangedAt: 1 } } as State;
  const first = start();
  watchers.onTurns(state);
  expect(await first()).toEqual(['sessions']);
  const second = start();
  watchers.onTurns(state);
  expect(await second()).toEqual([]);
  watchers.onLag();
  expect([await first(), await second()]).toEqual([['key'], ['key', 'sessions']]);
});

test('only the entries and releases since the last check wake queries, unless releases are missing', async () => {
  const watchers = new KeyWatchers();
  const operations = [{ verb: 'delete-tree', key: 't/' }];
  const transaction = {
    command: { kind: 'no-op', lock: { ask: { kind: 'transaction', operations } } },
  } as unknown as Entry;
  const { log } = written(put('old'), put('list'), put('not applied'));
  const entries = ['old', 'old', 'released'].map((key, index) => ({
    index: index + Math.floor(index / 2),
    keys: [key],
  }));
  const state = { ...written(), log: log.toSpliced(2, 0, transaction), releasedKeys: { since: 0, entries } };
  watchers.onTurns({ ...state, lastApplied: 1 });
  const reads = {
    old: get('old'),
    list: list('list'),
    tree: get('t/a'),
    later: get('not applied'),
    released: list('rel'),
    a: list('a'),
  };
  const woken = watchAll(
    Object.fromEntries(Object.entries(reads).map(([name, read]) => [name, watchers.change(read, forever)])),
  );
  watchers.onTurns({ ...state, lastApplied: 3 });
  expect(await woken()).toEqual(['list', 'released', 'tree']);
  watchers.onTurns({ ...state, lastApplied: 4, releasedKeys: { since: 4, entries: [] } });
  expect(await woken()).toEqual(['a', 'later', 'old']);
});
