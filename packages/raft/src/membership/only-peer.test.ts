import { copyPlainData } from '@weekend/protocol';
import { expect, test } from 'vitest';
import { heartbeat, leader, logOf } from '../../test/test-node.ts';
import type { Message } from '../messages.ts';
import type { Replication } from '../stages.ts';
import { bootedState, type Leader, type State } from '../state.ts';
import { asOnlyPeer } from './only-peer.ts';

type WithOwn = State & { own?: { peers: readonly string[]; indexes: number[] } };

const stage: Pick<Replication, 'onElected' | 'onCommand'> = {
  onElected(state: WithOwn) {
    state.own ??= { peers: [], indexes: [] };
    state.own.peers = state.peers;
  },
  onCommand(state: WithOwn, command, world) {
    const index = state.log.push({ term: 2, command });
    state.own?.indexes.push(index);
    world.save({ log: state.log });
    world.send(
      'n4',
      heartbeat({
        prevLogIndex: index - 1,
        entries: logOf(2),
        leaderCommit: 10 * state.commitIndex + state.lastApplied,
      }),
    );
    return index;
  },
};

function leaderWith(
  handlers: Partial<Replication> = {},
  fields: object = { own: { peers: ['n2'], indexes: [0] }, replicationFields: ['own'] },
) {
  const state: WithOwn = { ...bootedState('n1', ['n2'], { currentTerm: 2, log: logOf(1) }), role: leader(), ...fields };
  /** Appends entries of these terms first. Checks that the leader's state stays as it is, and that the copy has its log and indexes. */
  function update(...terms: number[]) {
    state.log.push(...logOf(...terms));
    const before = copyPlainData({ ...state, receivers: null });
    const messages: Message[] = [];
    const runtime = { now: 0, send: (_to: string, message: Message) => messages.push(message) };
    asOnlyPeer({ replication: { ...stage, ...handlers } } as never, state, 'n4', runtime as never, (copy) => {
      expect([copy.log, copy.commitIndex, copy.lastApplied]).toEqual([
        before.log,
        before.commitIndex,
        before.lastApplied,
      ]);
    });
    expect({ ...state, receivers: null }).toEqual(before);
    return { data: state.receivers?.n4, messages };
  }
  return { state, update };
}

const dataWith = (indexes: number[], repeatedUpTo: number) => ({
  role: leader(),
  own: { peers: ['n4'], indexes: [0, ...indexes] },
  repeatedUpTo,
});

test("a receiver has its own version of the stage's fields, and `onCommand` updates it once for each entry", () => {
  const { state, update } = leaderWith();
  expect(update()).toEqual({ data: dataWith([], 1), messages: [] });
  Object.assign(state, { commitIndex: 3, lastApplied: 2 });
  const messages = [11, 22, 32].map((leaderCommit, i) =>
    heartbeat({ prevLogIndex: i + 1, entries: logOf(2), leaderCommit }),
  );
  expect(update(2, 2, 2)).toEqual({ data: dataWith([2, 3, 4], 4), messages });
  expect(update()).toEqual({ data: dataWith([2, 3, 4], 4), messages: [] });
  expect(update(2).messages).toMatchObject([{ leaderCommit: 32 }]);
  Object.assign(state, { commitIndex: 6, lastApplied: 6 });
  expect(update(2).messages).toMatchObject([{ leaderCommit: 55 }]);
});

test('`onCommand` runs again only after the stage has added data of its own, also inside `role`', () => {
  const { state, update } = leaderWith({ onElected() {} }, { role: { ...leader(), nextChunk: {} } });
  update();
  expect(update(2)).toEqual({ data: { role: leader() }, messages: [] });
  Object.assign(state.role, { own: 0 });
  expect([update(2).messages.length, update(2).messages.length]).toEqual([0, 1]);
});

test("a no-op of `onElected` is dropped, and the leader's next entry takes its index", () => {
  const { update } = leaderWith({
    onElected(state, world) {
      stage.onElected(state, world);
      state.commitIndex = stage.onCommand(state, { kind: 'no-op' }, world) ?? 0;
      (state.role as Leader).nextIndex.n4 = 3;
    },
  });
  const expected = { data: { ...dataWith([2], 2), role: { ...leader(), nextIndex: { n4: 2 } } }, messages: [] };
  for (const terms of [[], [], [2]]) expect(update(...terms)).toEqual(expected);
});

test("a message contains only entries of the leader's log", () => {
  const { update } = leaderWith({
    onCommand(state, _command, world) {
      state.log = [...state.log, ...logOf(7, 7)];
      world.send('n4', heartbeat({ entries: state.log }));
      return 3;
    },
  });
  update();
  expect(update(2).messages).toEqual([heartbeat({ entries: logOf(1, 2) })]);
});

test.each([
  [undefined, [1]],
  [1, []],
])('after a snapshot up to entry %s, `onCommand` runs for the entries %j', (lastIndex, indexes) => {
  const { state, update } = leaderWith();
  state.log = [];
  update();
  if (lastIndex) state.snapshot = { lastIndex } as never;
  expect(update(2).data).toEqual(dataWith(indexes, 1));
});

test("a receiver never sees the leader's version of a field that `onElected` has deleted", () => {
  const { update } = leaderWith({ onElected: (state: WithOwn) => void delete state.own });
  update();
  expect(update(2).data).toEqual({ role: leader(), repeatedUpTo: 2 });
});

test.each([
  [1_000, 10],
  [1_001, 0],
])('for %d missed entries, `onCommand` sends %d messages', (missed, count) => {
  const { update } = leaderWith();
  update();
  expect(update(...Array(missed).fill(2)).messages).toHaveLength(count);
});

test("an error in a repeated `onCommand` leaves the leader's log complete", () => {
  const { state, update } = leaderWith({
    onCommand(state) {
      state.log.push(...logOf(7));
      throw new Error('no command');
    },
  });
  update();
  expect(() => update(2, 2)).toThrow('no command');
  expect(state.log).toEqual(logOf(1, 2, 2));
});

test('the trial call of `onElected` has the receiver as its peer, and leaves no data', () => {
  function onElected(state: WithOwn): undefined {
    state.own?.indexes.push(7);
    for (const peer of state.peers) Reflect.set(state.role, peer, Reflect.get(state.role, peer) ?? 'new');
  }
  const { state, update } = leaderWith({ onElected });
  state.roleForReceivers = { n2: 'old', n4: 'old' };
  expect(update().data).toMatchObject({ role: { n2: 'old', n4: 'new' }, own: { indexes: [0, 7] } });
});

test("a handler for a receiver can change neither the leader's log nor the `role` for other receivers", () => {
  const { state } = leaderWith();
  state.roleForReceivers = { count: 1 };
  const messages: Message[] = [];
  const runtime = { now: 0, send: (_to: string, message: Message) => messages.push(message) };
  asOnlyPeer({ replication: stage } as never, state, 'n4', runtime as never, ({ log, roleForReceivers }, world) => {
    expect(roleForReceivers).toBeUndefined();
    log.push(...logOf(2));
    world.send('n4', heartbeat({ entries: [...log] }));
    log.push(...logOf(2));
    world.save({ log });
  });
  expect([state.log, messages]).toEqual([logOf(1), [heartbeat({ entries: logOf(1) })]]);
});
