/**
 * Tests that a node saves before it sends, that its handlers continue to run during a save, and what happens after an
 * error.
 */
import type { OpenedLog } from '@weekend/log-store';
import type { World } from '@weekend/protocol';
import { expect, test } from 'vitest';
import { type Probe, probe } from '../../testing/test-nodes.ts';
import { createCounters } from '../counters.ts';
import type { StateSummary } from '../status.ts';
import type { EarlySends } from './early-sends.ts';
import { TurnLoop } from './turn-loop.ts';

type Turn = (world: World<Probe>) => void;

interface LoopOptions extends Partial<OpenedLog> {
  booted?: boolean;
  clock?: () => number;
  earlySends?: EarlySends<Probe>;
}

/** Creates a turn loop in which each save waits until the test lets it succeed or fail. */
function createLoop({ booted = true, saved = {}, save, clock = () => 0, earlySends }: LoopOptions = {}) {
  const writes: { fields: string[]; done(): void; fail(error: Error): void }[] = [];
  const sent: string[] = [];
  const described: StateSummary[] = [];
  const overloads: boolean[] = [];
  const counters = createCounters();
  const loop = new TurnLoop<Probe>({
    me: 'n1',
    peers: ['n2'],
    protocol: probe({
      onMessage(state, _from, message, world) {
        state.touched = message.kind;
        (message.turn as Turn)(world);
        return undefined;
      },
      keepAlive: () => [{ to: 'n2', message: { kind: 'alive' } }],
    }),
    log: {
      saved,
      save:
        save ??
        ((changes) => {
          const { promise, resolve, reject } = Promise.withResolvers<void>();
          writes.push({ fields: Object.keys(changes), done: resolve, fail: reject });
          return promise;
        }),
    },
    clock,
    counters,
    earlySends,
    describe: (state) => ({ touched: String(state.touched) }),
    release(sends, description) {
      sent.push(...sends.map(({ text }) => JSON.parse(text).kind));
      if (description) described.push(description);
    },
    overloaded: (isOverloaded) => overloads.push(isOverloaded),
  });
  if (booted) loop.start();
  const addTurns = (...turns: Turn[]) => {
    for (const turn of turns) loop.post({ kind: 'message', from: 'n2', message: { kind: 'do', turn } });
  };
  return { loop, addTurns, writes, sent, described, counters, overloads };
}

/** Waits until the loop has done everything that does not depend on a save. */
const settled = () => new Promise<void>((resolve) => setImmediate(() => setImmediate(resolve)));

const saves = (field: string, kind?: string) => (world: World<Probe>) => {
  if (kind) world.send('n2', { kind });
  world.save({ [field]: 1 });
};
const sends = (kind: string) => (world: World<Probe>) => world.send('n2', { kind });

test('a turn without saves does not wait for the disk', async () => {
  const { addTurns, writes, sent } = createLoop();
  addTurns(sends('a'));
  await settled();
  expect([writes.length, sent]).toEqual([0, ['a']]);
});

test('the messages of a turn wait until its saves are on the disk', async () => {
  const { addTurns, writes, sent } = createLoop();
  addTurns(saves('x', 'a'));
  await settled();
  expect(sent).toEqual([]);
  writes[0]?.done();
  await settled();
  expect(sent).toEqual(['a']);
});

test('turns that arrive together share one save, and send when it is durable', async () => {
  const { addTurns, writes, sent, counters } = createLoop();
  addTurns(saves('x', 'a'), saves('y', 'b'), sends('c'));
  await settled();
  expect(writes.map(({ fields }) => fields)).toEqual([['x', 'y']]);
  expect(sent).toEqual([]);
  writes[0]?.done();
  await settled();
  expect([sent, counters.turnsSynced]).toEqual([['a', 'b', 'c'], 3]);
});

test('turns continue during a save, and their messages wait for their own saves', async () => {
  const { addTurns, writes, sent } = createLoop();
  addTurns(saves('x', 'a'));
  await settled();
  addTurns(saves('y', 'b'));
  await settled();
  addTurns(saves('z', 'c'));
  await settled();
  expect(writes.map(({ fields }) => fields)).toEqual([['x'], ['y'], ['z']]);
  writes[0]?.done();
  await settled();
  expect(sent).toEqual(['a']);
  writes[2]?.done();
  await settled();
  expect(sent).toEqual(['a']);
  writes[1]?.done();
  await settled();
  expect(sent).toEqual(['a', 'b', 'c']);
});

test('messages that were sent before the first save of a group do not wait for it', async () => {
  const { addTurns, writes, sent } = createLoop();
  addTurns(sends('a'), saves('x', 'b'), sends('c'));
  await settled();
  expect(sent).toEqual(['a']);
  addTurns(sends('d'), saves('y', 'e'));
  await settled();
  expect(sent).toEqual(['a']);
  writes[0]?.done();
  await settled();
  expect(sent).toEqual(['a', 'b', 'c', 'd']);
  writes[1]?.done();
  await settled();
  expect(sent).toEqual(['a', 'b', 'c', 'd', 'e']);
});

/** Lets messages of the kind `early` leave early. Each of them is changed to contain the last durable state. */
const earlySends: EarlySends<Probe> = {
  fields: ['log'],
  limit: ({ kind }, { touched }) => (kind === 'early' ? { kind: `early after ${touched}` } : undefined),
};

test('an early message does not wait until the log is saved', async () => {
  const { addTurns, writes, sent } = createLoop({ earlySends });
  addTurns(saves('log', 'a'));
  await settled();
  addTurns(sends('early'), sends('b'));
  await settled();
  expect(sent).toEqual(['early after undefined']);
  writes[0]?.done();
  await settled();
  expect(sent).toEqual(['early after undefined', 'a', 'b']);
});

test('an early message waits while another field is being saved, also by its own turn', async () => {
  for (const turns of [[saves('term')], [saves('log'), saves('term', 'early')], [saves('log', 'a'), saves('term')]]) {
    const { addTurns, writes, sent } = createLoop({ earlySends });
    addTurns(...turns);
    await settled();
    addTurns(sends('early'));
    await settled();
    expect(sent).toEqual([]);
    writes[0]?.done();
    await settled();
    expect(sent.at(-1)).toBe('early after undefined');
  }
});

test('all saves of one turn are combined into one', async () => {
  const { addTurns, writes } = createLoop();
  addTurns((world) => {
    world.save({ x: 1 });
    world.save({ y: 1 });
  });
  await settled();
  expect(writes.map(({ fields }) => fields)).toEqual([['x', 'y']]);
});

test('a gap in a saved list stops the node, and nothing of that turn is saved', async () => {
  const { loop, addTurns, writes, sent } = createLoop({ saved: { log: ['a', 'b'] } });
  addTurns((world) => {
    world.send('n2', { kind: 'a' });
    world.save({ term: 2 });
    world.save({ log: { from: 3, items: [] } });
  });
  expect((await loop.ended)?.message).toContain(
    'RangeError: Cannot change the list "log" from position 3: expected 0 to 2',
  );
  expect([writes.length, sent]).toEqual([0, []]);
});

test('the messages of a turn without saves wait for the saves of earlier turns', async () => {
  const { addTurns, writes, sent } = createLoop();
  addTurns(saves('x'));
  await settled();
  addTurns(sends('a'));
  await settled();
  expect(sent).toEqual([]);
  writes[0]?.done();
  await settled();
  expect(sent).toEqual(['a']);
});

test('a turn that throws stops the node: earlier turns are saved, this one and later ones are not', async () => {
  const { loop, addTurns, writes, sent } = createLoop();
  addTurns(
    saves('x', 'a'),
    (world) => {
      saves('y', 'b')(world);
      throw new Error('no such vote');
    },
    saves('z', 'c'),
  );
  await settled();
  expect(writes.map(({ fields }) => fields)).toEqual([['x']]);
  writes[0]?.done();
  const failure = await loop.ended;
  expect(failure?.kind).toBe('handler');
  expect(failure?.message).toMatch(
    /^n1 crashed in onMessage, handling do from n2: Error: no such vote\n +at .*turn-loop\.system\.test\.ts:\d+/,
  );
  expect(sent).toEqual(['a']);
});

test('the state of a turn that threw is not published', async () => {
  const { loop, addTurns, described } = createLoop();
  await settled();
  addTurns(() => {
    throw new Error('half way');
  });
  await loop.ended;
  expect(described).toEqual([{ touched: 'undefined' }]);
  const other = createLoop();
  other.addTurns(sends('a'), () => {
    throw new Error('half way');
  });
  await other.loop.ended;
  expect([other.sent, other.described]).toEqual([['a'], []]);
});

test('a disk error stops the node, and no message that waited for the save is sent', async () => {
  const { loop, addTurns, writes, sent } = createLoop();
  addTurns(saves('x', 'a'));
  await settled();
  addTurns(saves('y', 'b'));
  await settled();
  writes[0]?.fail(new Error('no space left'));
  expect((await loop.ended)?.message).toBe('n1 crashed: it could not save to its disk: no space left');
  writes[1]?.done();
  addTurns(saves('z', 'c'));
  await settled();
  expect([sent, writes.length]).toEqual([[], 2]);
});

test('while the disk is slow, the node sends keep-alive messages, and all others wait', async () => {
  let now = 0;
  const { addTurns, writes, sent } = createLoop({ clock: () => now });
  addTurns(saves('x', 'a'));
  await settled();
  for (const [time, count] of [
    [49, 0],
    [50, 1],
    [99, 1],
    [100, 2],
  ] as const) {
    now = time;
    addTurns(sends('b'));
    await settled();
    expect(sent, `after ${time} ms`).toEqual(Array(count).fill('alive'));
  }
  writes[0]?.done();
  await settled();
  expect(sent).toEqual(['alive', 'alive', 'a', 'b', 'b', 'b', 'b']);
});

test('finish waits for the disk, then sends the waiting messages', async () => {
  const { loop, addTurns, writes, sent } = createLoop();
  addTurns(saves('x', 'a'));
  await settled();
  addTurns(saves('y', 'b'));
  await settled();
  loop.finish();
  addTurns(saves('z', 'c'));
  writes[0]?.done();
  await settled();
  writes[1]?.done();
  expect(await loop.ended).toBeUndefined();
  expect(sent).toEqual(['a', 'b']);
});

test('cut ends at once and sends nothing more, even if a save succeeds later', async () => {
  const { loop, addTurns, writes, sent } = createLoop();
  addTurns(saves('x', 'a'));
  await settled();
  addTurns(saves('y', 'b'));
  await settled();
  loop.cut();
  expect(await loop.ended).toBeUndefined();
  writes[0]?.done();
  writes[1]?.fail(new Error('the store is closed'));
  await settled();
  expect(sent).toEqual([]);
});

test('a log store that throws instead of rejecting stops the node in the same way', async () => {
  const throwingLoop = createLoop({
    save() {
      throw new Error('not written yet: save');
    },
  });
  throwingLoop.addTurns(saves('x', 'a'));
  expect((await throwingLoop.loop.ended)?.message).toBe(
    'n1 crashed: it could not save to its disk: not written yet: save',
  );
  expect(throwingLoop.sent).toEqual([]);
});

test('the loop reports an overload until it has handled the waiting calls', async () => {
  const { addTurns, overloads, sent } = createLoop();
  addTurns(...Array.from({ length: 5000 }, (_, i) => sends(`m${i}`)));
  expect(overloads).toEqual([true]);
  await settled();
  expect(overloads).toEqual([true, false]);
  expect(sent.length).toBe(5000);
});

test('turns stop when too many saves are waiting, before memory runs out', async () => {
  const { addTurns, writes, counters } = createLoop();
  for (let round = 0; round < 30; round++) {
    addTurns(...Array.from({ length: 1000 }, () => saves('y')));
    await settled();
  }
  expect(counters.turns).toBeLessThan(25_000);
  for (let done = 0; done < writes.length;) {
    for (; done < writes.length; done++) writes[done]?.done();
    await settled();
  }
  expect(counters.turns).toBe(30_001);
});

test('a message that arrives before the start is dropped', async () => {
  const { loop, addTurns, sent } = createLoop({ booted: false });
  addTurns(sends('too early'));
  await settled();
  loop.start();
  addTurns(sends('a'));
  await settled();
  expect(sent).toEqual(['a']);
});
