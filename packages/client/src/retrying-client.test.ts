/** Tests the receiver and id of each retry, and the errors of failed requests. */
import type { Answer, LockRequest, Request } from '@weekend/raft';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { RequestFailed, StoreIsFull, WriteOutcomeUnknown } from './errors.ts';
import { RetryingClient } from './retrying-client.ts';

beforeEach(() => vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

const write = { kind: 'put', key: 'a', value: 'x', flags: 0 } as const;
const done: Answer = { kind: 'written', done: true, index: 7 };
const noLeader: Answer = { kind: 'not-leader', leader: null };

/** Returns a client that records its requests in an array. */
function createClient(reachable = true) {
  const sent: { to: string | null; request: Request | LockRequest }[] = [];
  const connection = {};
  const client = new RetryingClient({
    send(to, request) {
      if (!reachable) return undefined;
      sent.push({ to, request });
      return connection;
    },
  });
  const last = () => sent.at(-1) as { to: string | null; request: Request | LockRequest };
  const answer = (answer: Answer) => client.onReply({ kind: 'Reply', id: last().request.id, answer });
  return { asker: client, sent, carrier: connection, last, answer, tos: () => sent.map(({ to }) => to) };
}

test('a session is reused with the next number, but only after its write was acknowledged', async () => {
  const { asker: client, sent, answer } = createClient();
  const first = client.write(write, 100);
  answer(done);
  expect(await first).toEqual(done);
  void client.write(write, 100).catch(() => {});
  void client.write(write, 100).catch(() => {});
  const [one, two, three] = sent.map(({ request }) => request.id);
  expect([two?.session, two?.seq]).toEqual([one?.session, 2]);
  expect([three?.session === one?.session, three?.seq]).toEqual([false, 1]);
});

test('a request goes to the known leader and follows one redirection, but not in a circle', () => {
  const { asker: client, answer, tos: receivers } = createClient();
  client.onLeader('n1');
  void client.write(write, 10_000).catch(() => {});
  answer({ kind: 'not-leader', leader: 'n2' });
  answer({ kind: 'not-leader', leader: 'n1' });
  expect(receivers()).toEqual(['n1', 'n2']);
  vi.advanceTimersByTime(25);
  expect(receivers()).toEqual(['n1', 'n2', 'n1']);
});

test('when the leader changes, waiting requests move there with the same ids; a stale read does not', () => {
  const { asker: client, sent, tos: receivers } = createClient();
  client.onLeader('n1');
  void client.write(write, 10_000).catch(() => {});
  void client.read({ kind: 'get', key: 'a', mode: 'consistent' }, 10_000).catch(() => {});
  void client.read({ kind: 'get', key: 'a', mode: 'stale' }, 10_000).catch(() => {});
  client.onLeader('n2');
  expect(receivers()).toEqual(['n1', 'n1', null, 'n2', 'n2']);
  expect(sent[3]?.request.id).toEqual(sent[0]?.request.id);
  client.onLeader('n2');
  expect(sent).toHaveLength(5);
});

test('a request on a lost connection is sent again with the same id', () => {
  const { asker: client, sent, carrier: connection } = createClient();
  void client.write(write, 10_000).catch(() => {});
  client.onLost({});
  expect(sent).toHaveLength(1);
  client.onLost(connection);
  expect(sent.map(({ request }) => request.id.seq)).toEqual([1, 1]);
  expect(sent[1]?.request).toEqual(sent[0]?.request);
});

test('a request without a response is repeated at increasing intervals', () => {
  const { asker: client, sent } = createClient();
  void client.write(write, 100_000).catch(() => {});
  vi.advanceTimersByTime(15_000);
  expect(sent).toHaveLength(4);
});

test('a write with unknown outcome is repeated with the same id, and the next response decides', async () => {
  const { asker: client, sent, answer } = createClient();
  const pendingWrite = client.write(write, 10_000);
  answer({ kind: 'unknown' });
  vi.advanceTimersByTime(25);
  answer(done);
  expect(await pendingWrite).toEqual(done);
  expect(sent[1]?.request.id).toEqual(sent[0]?.request.id);
});

test('an expired session is replaced if the write cannot have been applied', async () => {
  const { asker: client, sent, answer } = createClient();
  const pendingWrite = client.write(write, 10_000);
  answer({ kind: 'expired' });
  expect(sent[1]?.request.id.session).not.toBe(sent[0]?.request.id.session);
  answer(done);
  expect(await pendingWrite).toEqual(done);
});

test('an expired session after an earlier attempt leaves the outcome unknown', async () => {
  const { asker: client, carrier: connection, answer } = createClient();
  const pendingWrite = client.write(write, 10_000);
  client.onLost(connection);
  answer({ kind: 'expired' });
  await expect(pendingWrite).rejects.toThrow(WriteOutcomeUnknown);
});

test.each<[string, (context: ReturnType<typeof createClient>) => void, typeof RequestFailed]>([
  ['without any response', () => {}, WriteOutcomeUnknown],
  [
    'that only followers answered',
    ({ answer }) => {
      for (let i = 0; i < 40; i++) {
        answer(noLeader);
        vi.advanceTimersByTime(25);
      }
      answer(noLeader);
    },
    RequestFailed,
  ],
  ['whose leader stepped down', ({ answer }) => answer({ kind: 'unknown' }), WriteOutcomeUnknown],
])('a write %s fails with the right error', async (_what, act, error) => {
  const context = createClient();
  const pendingWrite = context.asker.write(write, 1_010);
  const expectedError = expect(pendingWrite).rejects.toThrow(error);
  act(context);
  vi.advanceTimersByTime(1_100);
  await expectedError;
});

test('without a reachable node, a write is reported as not done; the outcome of a read is never unknown', async () => {
  const unreachableClient = createClient(false).asker;
  const pendingWrite = expect(unreachableClient.write(write, 50)).rejects.toThrow(
    'Cannot do the put of "a": no leader has answered within 50 ms; nothing was done',
  );
  const reading = expect(createClient().asker.read({ kind: 'list', prefix: 'a', mode: 'default' }, 50)).rejects.toThrow(
    RequestFailed,
  );
  vi.advanceTimersByTime(100);
  await Promise.all([pendingWrite, reading]);
});

test('a late response to an earlier write of the session is ignored', async () => {
  const { asker: client, last, answer } = createClient();
  const first = client.write(write, 100);
  const { id } = last().request;
  answer(done);
  await first;
  let isSettled = false;
  void client.write(write, 100).then(
    () => {
      isSettled = true;
    },
    () => {},
  );
  client.onReply({ kind: 'Reply', id, answer: done });
  await Promise.resolve();
  expect(isSettled).toBe(false);
});

test('a stale read follows the redirection of a node that has not caught up, and then asks any node again', () => {
  const { asker: client, answer, tos: receivers } = createClient();
  void client.read({ kind: 'get', key: 'a', mode: 'stale' }, 10_000).catch(() => {});
  answer({ kind: 'not-leader', leader: 'n2' });
  answer(noLeader);
  vi.advanceTimersByTime(25);
  expect(receivers()).toEqual([null, 'n2', null]);
});

test('a closed client rejects further requests at once, and starts no timer', async () => {
  const { asker: client, sent } = createClient();
  client.close();
  await expect(client.write(write, 10_000)).rejects.toThrow(RequestFailed);
  expect([sent, vi.getTimerCount()]).toEqual([[], 0]);
});

test('a first write that is too old gets a newer index, unless it may have been applied', async () => {
  const { asker: client, carrier: connection, sent, last } = createClient();
  const tooOld = (index: number) =>
    client.onReply({ kind: 'NodeReply', id: last().request.id, answer: { kind: 'too-old', index } });
  const outcome = expect(client.write(write, 1_000)).rejects.toThrow(WriteOutcomeUnknown);
  tooOld(6_000);
  client.onLost(connection);
  tooOld(12_000);
  client.onLost(connection);
  vi.advanceTimersByTime(1_100);
  expect(sent.map(({ request }) => request)).toMatchObject([0, 6_000, 6_000, 6_000].map((since) => ({ since })));
  await outcome;
});

test.for([
  [0, StoreIsFull],
  [1, WriteOutcomeUnknown],
] as const)('a full store refuses a write after %i tries without a response', async ([lostTries, error]) => {
  const { asker: client, carrier: connection, last } = createClient();
  const pendingWrite = client.write(write, 1_000);
  if (lostTries > 0) client.onLost(connection);
  client.onReply({ kind: 'NodeReply', id: last().request.id, answer: { kind: 'full', limit: 'size', amount: 7e6 } });
  await expect(pendingWrite).rejects.toThrow(error);
  await expect(pendingWrite).rejects.toThrow('the store is full (quota: 7 MB). Delete keys');
});

test.for([
  [{ limit: 'size', amount: 7e6, requiredHeapMb: 800 }, 'NODE_OPTIONS=--max-old-space-size=800'],
  [{ limit: 'sessions', amount: 8 * 2 ** 20 }, 'the list of sessions is full (limit: 8 MB). Destroy'],
] as const)('the refusal %j names the way out', async ([full, advice]) => {
  const { asker: client, last } = createClient();
  const pendingWrite = client.write(write, 1_000);
  client.onReply({ kind: 'NodeReply', id: last().request.id, answer: { kind: 'full', ...full } });
  await expect(pendingWrite).rejects.toThrow(advice);
});

test('from 2,000 writes on, a write waits for a free session, and its timeout includes the wait', async () => {
  const { asker: client, sent, answer, last } = createClient();
  const outcomes = Promise.allSettled(Array.from({ length: 2_002 }, () => client.write(write, 1_000)));
  expect(sent).toHaveLength(2_000);
  const { session } = last().request.id;
  answer(done);
  await vi.advanceTimersByTimeAsync(1_100);
  expect(sent.slice(2_000).map(({ request }) => request.id)).toEqual([{ session, seq: 2 }]);
  expect((await outcomes).slice(-3)).toEqual([
    { status: 'fulfilled', value: done },
    { status: 'rejected', reason: expect.any(WriteOutcomeUnknown) },
    { status: 'rejected', reason: expect.any(RequestFailed) },
  ]);
});
