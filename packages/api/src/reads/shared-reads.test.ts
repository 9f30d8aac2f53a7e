/** Tests that a node serves a list or a backup from its own keys only after it has caught up with the leader. */
import { EventEmitter } from 'node:events';
import type { RetryingClient } from '@weekend/client/gateway';
import { bootedState, isLockRead, type LockOperation, type Read, type State } from '@weekend/raft';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { maxBytesInProgress, slowReaderTimeout, smallSize } from '../limits.ts';
import type { ApiRequest, Handler, Router } from '../router.ts';
import { backupRoute } from '../routes/backup-route.ts';
import type { StreamedResponse } from '../routes/responses.ts';
import { SharedReads } from './shared-reads.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Returns the reads of a node that has applied 4 of the leader's 5 entries. A request for the key `stuck` gets no response. */
function startNode() {
  const requests: string[] = [];
  const respond = (name: string) => async (ask: Read | LockOperation, timeout: number) => {
    requests.push(`${name} ${'mode' in ask ? ask.mode : ask.kind}${timeout > 0 ? '' : ' without a timeout'}`);
    if (ask.kind === 'transaction' && name === 'readLocks') expect(isLockRead(ask)).toBe(true);
    return JSON.stringify(ask).includes('stuck') ? new Promise(() => {}) : { index: 5 };
  };
  const store = { read: respond('read'), readLocks: respond('readLocks'), lock: respond('lock') };
  const reads = new SharedReads(store as unknown as RetryingClient, 1_000);
  const state: State = { ...bootedState('n1', [], {}), lastApplied: 4, hasCaughtUp: true };
  const sizes = { large: maxBytesInProgress, medium: smallSize, small: smallSize - 1 };
  state.kv.machine.pairs = Object.entries(sizes).map(([key, size]) => ({
    key,
    value: 'x'.repeat(size),
    flags: 0,
    createIndex: 1,
    modifyIndex: 1,
  }));
  reads.state = state;
  const sent = async (): Promise<string[]> => {
    await vi.advanceTimersByTimeAsync(100);
    return requests.splice(0);
  };
  return { reads, state, sent };
}

const get = (key: string, mode: Read['mode'] = 'consistent'): Read => ({ kind: 'get', key, mode });

test('a large read waits until the node has the index of the leader, and then uses its own keys', async () => {
  const { reads, state, sent } = startNode();
  const result = reads.read(get('large'));
  expect(await sent()).toEqual(['readLocks transaction']);
  Object.assign(state, { lastApplied: 5, hasCaughtUp: false });
  expect(await sent()).toEqual([]);
  state.hasCaughtUp = true;
  expect(await sent()).toEqual(['read stale']);
  expect(await result).toEqual({ index: 5 });
});

test('a large read fails if the node stays behind the leader', async () => {
  const { reads, sent } = startNode();
  const failure = reads.read(get('large')).catch(String);
  await vi.advanceTimersByTimeAsync(1_000);
  expect([await sent(), await failure]).toEqual([
    ['readLocks transaction'],
    expect.stringContaining('behind the leader'),
  ]);
});

test('other reads keep their mode, equal ones share a request, and stale ones never wait for the leader', async () => {
  const { reads, sent } = startNode();
  for (const read of [get('small'), get('small'), get('small', 'default')]) void reads.read(read);
  expect(await sent()).toEqual(['read consistent', 'read default']);
  for (let i = 0; i < 128; i++) void reads.read(get(`stuck ${i}`));
  await sent();
  for (const read of [get('small'), get('large', 'stale')]) void reads.read(read);
  expect(await sent()).toEqual(['read stale']);
});

test('a short list skips the queue only at the leader, or if it is stale', () => {
  const { reads, state } = startNode();
  function findSmall(mode: Read['mode']): boolean[] {
    const list = (prefix: string): Read => ({ kind: 'list', prefix, mode });
    const names = { ...list(''), separator: '' };
    return [get('small', mode), get('medium', mode), list('m'), names, list('l')].map((read) => reads.isSmall(read));
  }
  const findForAllModes = () => (['default', 'consistent', 'stale'] as const).map(findSmall);
  const onlyTheValue = [true, false, false, false, false];
  const alsoShortLists = [true, false, true, true, false];
  state.role = { kind: 'follower', leader: 'n2' };
  expect(findForAllModes()).toEqual([onlyTheValue, onlyTheValue, alsoShortLists]);
  state.role = { kind: 'candidate', votes: [] };
  expect(findForAllModes()).toEqual([onlyTheValue, onlyTheValue, alsoShortLists]);
  state.role = { kind: 'leader', nextIndex: {}, matchIndex: {} };
  expect(findForAllModes()).toEqual([alsoShortLists, alsoShortLists, alsoShortLists]);
});

test('equal transactions share a result only if they change nothing', async () => {
  const { reads, sent } = startNode();
  async function runTwice(key: string, ...verbs: string[]): Promise<string[]> {
    const results = [1, 2].map(() =>
      reads.runLockOperation({ kind: 'transaction', operations: verbs.map((verb) => ({ verb, key })) } as never),
    );
    const requests = await sent();
    expect(await Promise.all(results)).toEqual([{ index: 5 }, { index: 5 }]);
    return requests;
  }
  expect(await runTwice('small', 'get')).toEqual(['readLocks transaction']);
  for (const key of ['small', 'medium'])
    expect(await runTwice(key, 'get', 'set')).toEqual(['lock transaction', 'lock transaction']);
});

test('different requests never share a result, and only a small write passes a full queue', async () => {
  const { reads, sent } = startNode();
  const run = (key: string, ...verbs: string[]) =>
    void reads.runLockOperation({ kind: 'transaction', operations: verbs.map((verb) => ({ verb, key })) } as never);
  for (const key of 'ab') run(key, 'get');
  reads.catchUp().catch(() => {});
  expect(await sent()).toHaveLength(3);
  await vi.advanceTimersByTimeAsync(1_000);
  for (let i = 0; i < 128; i++) void reads.read(get(`stuck ${i}`));
  await sent();
  run('medium', 'get', 'set');
  expect(await sent()).toEqual([]);
  run('small', 'get', 'set');
  expect(await sent()).toEqual(['lock transaction']);
});

test('a node pauses after a large read, so that its heartbeats leave before the result is encoded', async () => {
  const done: string[] = [];
  for (const key of ['large', 'small'])
    void startNode()
      .reads.read(get(key, 'stale'))
      .then(() => done.push(key));
  await vi.advanceTimersByTimeAsync(2);
  expect(done).toEqual(['small']);
});

test('a backup has every acknowledged write, and a node sends two at a time', async () => {
  const { reads, state, sent } = startNode();
  let handle: Handler | undefined;
  backupRoute(
    {
      add: (path: string, { GET }: { GET: Handler }) => (handle = path === '/v1/operator/backup' ? GET : undefined),
    } as unknown as Router,
    reads,
  );
  const outgoing = Object.assign(new EventEmitter(), { setTimeout: vi.fn() });
  const request = async () => (await handle?.({ outgoing } as unknown as ApiRequest)) as StreamedResponse;
  const [first] = [request(), request()];
  await expect(request()).rejects.toMatchObject({ status: 429 });
  await sent();
  state.lastApplied = 5;
  outgoing.emit('close');
  void request();
  await sent();
  vi.useRealTimers();
  const { headers, parts } = await first;
  // Other work runs between the parts.
  const texts: string[] = [];
  setImmediate(() => texts.push(''));
  for await (const part of parts) texts.push(String(part));
  expect(texts.map((part) => part.split('\n').length - 1)).toEqual([2, 0, 2]);
  const lines = texts
    .join('')
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line));
  expect([headers, lines]).toEqual([
    { 'Content-Type': 'application/x-ndjson' },
    [{ index: 5, count: 3 }, ...state.kv.machine.pairs],
  ]);
  expect(outgoing.setTimeout.mock.calls).toEqual([1, 2, 3].map(() => [slowReaderTimeout]));
});

test('a large read returns the last result again only if the read, the keys and the index are the same', async () => {
  const pair = { key: 'large', value: 'x', flags: 0, createIndex: 1, modifyIndex: 1 };
  const first = { index: 5, pairs: [pair] };
  async function isReused(next: object, read: Read = get('large', 'stale')): Promise<boolean> {
    const results = [first, next].map((each) => structuredClone(each));
    const reads = new SharedReads({ read: async () => results.shift() } as unknown as RetryingClient, 1_000);
    reads.state = startNode().state;
    const before = reads.read(get('large', 'stale'));
    await vi.advanceTimersByTimeAsync(100);
    const after = reads.read(read);
    await vi.advanceTimersByTimeAsync(100);
    expect(await after).toEqual(next);
    return (await after) === (await before);
  }
  expect(await isReused(first)).toBe(true);
  expect(await isReused({ ...first, index: 6 })).toBe(false);
  expect(await isReused({ ...first, pairs: [{ ...pair, lock: { session: 's', lockIndex: 1 } }] })).toBe(false);
  expect(await isReused(first, { kind: 'list', prefix: 'large', mode: 'stale' })).toBe(false);
});
