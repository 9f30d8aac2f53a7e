import { describe, expect, test } from 'vitest';
import { checkHandlers } from './check-handlers.ts';
import type { Protocol, World } from './contract.ts';
import { ContractViolation } from './contract-violation.ts';
import { type Call, runHandler, Turn } from './turn.ts';

interface Probe {
  State: Record<string, unknown>;
  Message: { kind: 'note'; [field: string]: unknown };
  Timer: string;
  Durable: Record<string, unknown>;
}

const tick: Call<Probe> = { kind: 'timer', timer: 'tick' };

/** Returns a protocol whose timer handler is tested. */
const onTick = (act: (state: Probe['State'], world: World<Probe>) => void): Protocol<Probe> => ({
  start: () => ({ votes: [] }),
  onMessage: () => undefined,
  onTimer(state, _timer, world) {
    act(state, world);
    return undefined;
  },
});

const take = (act: (state: Probe['State'], world: World<Probe>) => void, state: Probe['State'] = { votes: [] }) => {
  const world = new Turn<Probe>(42, () => 1);
  runHandler(checkHandlers(onTick(act)), state, tick, world);
  return { world, state };
};

describe('a checked handler', () => {
  test('has the same effects as an unchecked one, and runs once for the node', () => {
    const { world, state } = take((node, request) => {
      node.count = Number(node.count ?? 0) + 1;
      request.save({ count: node.count });
      request.send('n2', { kind: 'note', at: request.now });
      request.setTimer('tick', 5, 15);
      request.clearTimer('tock');
    });
    expect(state).toEqual({ votes: [], count: 1 });
    expect(world.saves).toEqual([{ count: 1 }]);
    expect(world.sends).toEqual([{ to: 'n2', message: { kind: 'note', at: 42 } }]);
    expect(world.timers).toEqual([{ timer: 'tick', range: { min: 5, max: 15 } }, { timer: 'tock' }]);
  });

  test.for([[[{ kind: 'note' }]], [[{ kind: 'note' }, 'n2']], [[['n2', 'n3'], { kind: 'note' }]]])(
    'must name one receiver, unlike %j',
    ([args]) => {
      const act = (_: unknown, world: World<Probe>) => Reflect.apply(world.send, world, args as unknown[]);
      expect(() => take(act)).toThrow(expect.objectContaining({ mistake: { id: 'no-receiver', values: {} } }));
    },
  );

  test('gets the same random choices both times', () => {
    expect(take((state, world) => (state.luck = world.choose(['a', 'b', 'c']))).state.luck).toBe('b');
  });

  test('may change a message after sending it', () => {
    const { world } = take((_state, request) => {
      const message = { kind: 'note' as const, list: ['a'] };
      request.send('n2', message);
      message.list.push('b');
    });
    expect(world.sends[0]?.message.list).toEqual(['a']);
  });

  let outside = 0;
  const undetermined: [string, Parameters<typeof onTick>[0], string][] = [
    ['a random number in the state', (state) => (state.votedAt = Math.random()), 'state.votedAt'],
    ['a counter outside the state', (state) => (state.term = ++outside), 'state.term'],
    [
      'a random number in a message',
      (_, world) => world.send('n2', { kind: 'note', luck: Math.random() }),
      'world.send[0].message.luck',
    ],
    ['a random delay of a timer', (_, world) => world.setTimer('tick', Math.random()), 'world.timer[0].range.min'],
    ['a random number on the disk', (_, world) => world.save({ luck: Math.random() }), 'world.save[0].luck'],
    [
      'a message that only the first call sends',
      (_, world) => outside++ % 2 || world.send('n2', { kind: 'note' }),
      'world.send[0]',
    ],
  ];

  test.each(undetermined)('is reported for %s', (_name, act, path) => {
    expect(() => take(act)).toThrow(
      new ContractViolation(`your handler is not deterministic: called twice with the same timer, ${path} differed`, {
        mistake: { id: 'not-deterministic', values: { field: path } },
      }),
    );
  });

  const notPlain: [string, Parameters<typeof onTick>[0], string][] = [
    ['a set in the state', (state) => (state.votes = new Set(['n1'])), 'state.votes is a Set'],
    ['a function in the state', (state) => (state.wins = () => true), 'state.wins is a function'],
    [
      'a set in a message',
      (_, world) => world.send('n2', { kind: 'note', votes: new Set() }),
      'message.votes is a Set',
    ],
    ['NaN in a message', (_, world) => world.send('n2', { kind: 'note', term: Number.NaN }), 'message.term is NaN'],
    ['a map on the disk', (_, world) => world.save({ votes: new Map() }), 'save.votes is a Map'],
  ];

  test.each(notPlain)('is reported for %s, which a copy would hide', (_name, act, sentence) => {
    const mistake = { id: 'not-plain-data', values: { path: sentence.replace(/ .*/, '') } } as const;
    expect(() => take(act)).toThrow(
      new ContractViolation(`your state and messages must be plain data: ${sentence}`, { mistake }),
    );
  });

  test('is reported for a getter in the initial state', () => {
    const protocol = {
      ...onTick(() => {}),
      start: () => ({
        get leader() {
          return 'n1';
        },
      }),
    };
    const call: Call<Probe> = { kind: 'start', me: 'n1', peers: [], saved: {} };
    expect(() => runHandler(checkHandlers(protocol), undefined, call, new Turn<Probe>(0, () => 0))).toThrow(
      'state.leader is a getter',
    );
  });

  test('is reported if its state contains the same object twice, because no runtime preserves that', () => {
    const votes: string[] = [];
    const state = { role: { votes }, lastVotes: votes };
    expect(() => take((node) => (node.lastVotes as string[]).push('n2'), state)).toThrow(
      'state.role.votes and state.lastVotes are one and the same object',
    );
  });

  test('can throw an error, which is passed on', () => {
    expect(() =>
      take(() => {
        throw new TypeError('undefined is not a vote');
      }),
    ).toThrow(new TypeError('undefined is not a vote'));
  });
});
