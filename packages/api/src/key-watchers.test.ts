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
