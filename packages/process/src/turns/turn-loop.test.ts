/** Tests early messages, timers, a stalled disk and the end of the loop, in virtual time. */
import type { Protocol, World } from '@weekend/protocol';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import type { Probe } from '../../testing/test-nodes.ts';
import { createCounters } from '../counters.ts';
import { TurnLoop } from './turn-loop.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

type Turn = (world: World<Probe>) => void;

/** Starts a loop whose disk waits for `finishSave`. Messages whose kind begins with `entries` may leave while `log` is saved. */
function startLoop(handlers: Partial<Protocol<Probe>> = {}, peers?: string[]) {
  const sent: string[] = [];
  const writes: PromiseWithResolvers<void>[] = [];
  const timers = {
    onDue: (_timer: string) => {},
    claim: (timer: string) => timer === 'due',
    apply: vi.fn(),
    stopAll: vi.fn(),
  };
  const seen = { now: 10_000, turns: 0, ended: 'no', overloaded: vi.fn(), counters: createCounters() };
  const loop = new TurnLoop<Probe>({
    me: 'n1',
    peers: ['n2'],
    protocol: {
      start: () => ({}),
      onMessage: (_state, _from, { turn }, world) => void (turn as Turn)(world),
      onTimer: (_state, timer, world) => void world.send('n2', { kind: timer }),
      ...handlers,
    },
    log: { saved: { term: 1 }, save: () => (writes[writes.length] = Promise.withResolvers()).promise },
    clock: () => seen.now,
    timers: (onDue) => Object.assign(timers, { onDue }),
    counters: seen.counters,
    earlySends: {
      fields: ['log'],
      limit: ({ kind }, { turns }) => (kind.startsWith('entries') ? { kind: `${kind}@${turns}` } : undefined),
    },
    describe: () => ({ turns: seen.counters.turns }),
    release: (sends) =>
      sent.push(...sends.map(({ to, text }) => `${to === 'n2' ? '' : 'lost '}${JSON.parse(text).kind}`)),
    overloaded: seen.overloaded,
  });
  void loop.ended.then((failure) => Object.assign(seen, { ended: failure?.kind ?? 'yes' }));
  const post = (turn: Turn): void => loop.post({ kind: 'message', from: 'n2', message: { kind: 'do', turn } });
  /** Runs these turns together, and returns the kinds of the messages that have left since the last call. */
  async function run(...turns: Turn[]): Promise<string> {
    turns.forEach(post);
    await vi.advanceTimersByTimeAsync(5);
    return sent.splice(0).join(' ');
  }
  function finishSave(): Promise<string> {
    writes.shift()?.resolve();
    return run();
  }
  post(send('before the start'));
  loop.start(peers);
  return { loop, run, post, finishSave, writes, timers, seen };
}

const send =
  (...kinds: string[]): Turn =>
  (world) => {
    for (const kind of kinds) world.send('n2', { kind });
  };
const save =
  (changes: Record<string, unknown>[], ...kinds: string[]): Turn =>
  (world) => {
    for (const each of changes) world.save(each);
    send(...kinds)(world);
  };
const log = [{ log: 1 }];

test('the protocol starts with its saved data, and gets the timers that are still due', async () => {
  const start = vi.fn(() => ({}));
  const { run, timers, seen } = startLoop({ start });
  for (const timer of ['cleared', 'due']) timers.onDue(timer);
  expect(await run((world) => world.clearTimer('a'))).toBe('due');
  expect(start).toHaveBeenCalledExactlyOnceWith('n1', ['n2'], { term: 1 }, expect.anything());
  expect([timers.apply.mock.calls, seen.overloaded.mock.calls, seen.ended]).toEqual([[[{ timer: 'a' }]], [], 'no']);
});

test('only the allowed messages leave early, once, in order, and limited by the durable state', async () => {
  const { run, finishSave, seen } = startLoop();
  expect(await run(send('entries'))).toBe('entries');
  expect(await run(save(log), send('entries1', 'reply', 'entries2'))).toBe('entries1@2 entries2@2');
  expect([await run(save(log)), await finishSave(), await run(send('entries'))]).toEqual(['', 'reply', 'entries@4']);
  await finishSave();
  expect(seen.counters.turnsSynced).toBe(3);
});

test.each([[[{ log: 1, term: 2 }]], [[{ log: 1 }, { term: 2 }]]])(
  'no message leaves before the save %j',
  async (changes) => {
    const { run, finishSave } = startLoop();
    await run();
    expect([await run(save(changes), send('entries')), await finishSave()]).toEqual(['', 'entries@1']);
  },
);

test('a node whose disk has stalled for 2 s sends neither entries nor signs of life', async () => {
  const { loop, run, seen } = startLoop({ keepAlive: () => [{ to: 'n2', message: { kind: 'alive' } }] });
  await run();
  expect([loop.diskWait, await run(save(log))]).toEqual([0, '']);
  seen.now += 1_999;
  expect([loop.diskWait, await run(send('entries'))]).toEqual([1_999, 'entries@1 alive']);
  seen.now += 1;
  expect(await run(send('entries'))).toBe('');
  seen.now += 100;
  expect(await run(send('entries'))).toBe('');
});

test('after `finish`, the loop runs nothing more, and ends when its saves are durable', async () => {
  const { loop, run, post, finishSave, timers, seen } = startLoop({
    keepAlive: () => [{ to: 'n2', message: { kind: 'alive' } }],
  });
  for (const kind of 'ab') await run(save(log, kind));
  post(send('waiting'));
  seen.now += 100;
  loop.finish();
  expect([await run(send('late')), await finishSave(), seen.ended]).toEqual(['', 'a', 'no']);
  expect([await finishSave(), seen.ended, timers.stopAll.mock.calls.length, vi.getTimerCount()]).toEqual([
    'b',
    'yes',
    1,
    0,
  ]);
});

test('after an error in a handler, the loop ends only when the earlier turns of its group are durable', async () => {
  const { run, writes, seen } = startLoop();
  await run();
  await run(save(log, 'a'), () => expect.unreachable());
  expect(seen.ended).toBe('no');
  writes[0]?.reject(new Error('the disk is full'));
  expect([await run(), seen.ended]).toEqual(['', 'handler']);
});

test('after `cut`, the loop ends at once, and sends nothing that waited for the disk or shared its group', async () => {
  const { loop, run, finishSave, seen } = startLoop();
  await run(save(log, 'a'));
  expect([await run(send('b'), () => loop.cut()), seen.ended, await finishSave()]).toEqual(['', 'yes', '']);
});

test('at 20,000 turns that wait for the disk, the next one waits too, and runs after the save', async () => {
  const { run, post, finishSave, seen } = startLoop();
  await run();
  post(save(log));
  for (let i = 1; i < 20_000; i++) post(() => {});
  await run();
  expect([await run(send('entries')), seen.counters.turns]).toEqual(['', 20_001]);
  expect(await finishSave()).toBe('entries');
});

test('a protocol without signs of life can wait for its disk, and choose each of its options', async () => {
  const { run, seen } = startLoop();
  await run();
  await run(save(log));
  seen.now += 100;
  const random = vi.spyOn(Math, 'random').mockReturnValueOnce(0.49).mockReturnValueOnce(0.5);
  onTestFinished(() => random.mockRestore());
  const choose: Turn = (world) => send(world.choose(['entries1', 'entries2']))(world);
  expect(await run(choose, choose)).toBe('entries1@1 entries2@1');
});

test('a protocol that starts with other peers can send to them, to those of the options, and to itself', async () => {
  const { run, seen } = startLoop({}, ['n3']);
  await run(
    ...['n1', 'n2', 'n3'].map(
      (to): Turn =>
        (world) =>
          world.send(to, { kind: 'a' }),
    ),
  );
  expect(seen.ended).toBe('no');
});
