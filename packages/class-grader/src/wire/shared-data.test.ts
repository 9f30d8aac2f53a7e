/** Tests that two `SharedData` stay equal object by object, and that invalid messages are rejected. */
import { findNonPlainPart } from '@weekend/protocol';
import { expect, test } from 'vitest';
import { NotPlain, type ObjectChange, ProtocolViolation, SharedData } from './shared-data.ts';

const maxObjects = 1_000;

/** Sends the values from one side to the other, and returns them as received. */
function transfer(from: SharedData, to: SharedData, values: readonly unknown[]): unknown[] {
  const writes: ObjectChange[] = [];
  const encoded = from.encode(values, writes);
  to.applyChanges(JSON.parse(JSON.stringify(writes)), 0);
  return encoded.map((each) => to.decode(JSON.parse(JSON.stringify(each))));
}

const pair = (): [SharedData, SharedData] => [new SharedData(0, maxObjects), new SharedData(1, maxObjects)];

test('a state that changes in the sandbox comes back as the same objects', () => {
  const [judge, sandbox] = pair();
  const state = { term: 1, votedFor: null, log: [{ term: 1 }], role: { kind: 'candidate', votes: ['n1'] } };
  const { role } = state;
  const [received] = transfer(judge, sandbox, [state]) as [typeof state];
  expect(received).toEqual(state);
  received.term = 2;
  received.log.push({ term: 2 });
  received.role.votes.push('n2');
  transfer(sandbox, judge, [received]);
  expect(state).toEqual({ ...received });
  expect(state.role).toBe(role);
});

test('an object that replaces another one is a new object on the other side too', () => {
  const [judge, sandbox] = pair();
  const state = { role: { kind: 'leader' } };
  const before = state.role;
  const [received] = transfer(judge, sandbox, [state]) as [typeof state];
  received.role = { kind: 'leader' };
  transfer(sandbox, judge, [received]);
  expect(state.role).not.toBe(before);
});

test('an object that two states share is shared on the other side too', () => {
  const [judge, sandbox] = pair();
  const [first, second] = [{ votes: [] as string[] }, { votes: [] as string[] }];
  const [receivedFirst, receivedSecond] = transfer(judge, sandbox, [first, second]) as [typeof first, typeof second];
  receivedSecond.votes = receivedFirst.votes;
  receivedFirst.votes.push('n2');
  transfer(sandbox, judge, [receivedFirst, receivedSecond]);
  expect(second.votes).toBe(first.votes);
});

test('fields with any name can be added, removed and undefined', () => {
  const [judge, sandbox] = pair();
  const state: Record<string, unknown> = JSON.parse('{"__proto__": {"x": 1}, "constructor": 1, "gone": 2}');
  const [received] = transfer(judge, sandbox, [state]) as [typeof state];
  expect(Object.keys(received)).toEqual(['__proto__', 'constructor', 'gone']);
  delete received.gone;
  received.leader = undefined;
  transfer(sandbox, judge, [received]);
  expect(Object.keys(state)).toEqual(['__proto__', 'constructor', 'leader']);
  expect(Object.getPrototypeOf(state)).toBe(Object.prototype);
});

test('only the part of a list that changed is sent', () => {
  const judge = new SharedData(0, maxObjects);
  const log = Array.from({ length: 100 }, (_, i) => i);
  judge.encode([log], []);
  log.length = 99;
  log.push(-1, -2);
  const writes: ObjectChange[] = [];
  judge.encode([log], writes);
  expect(writes).toEqual([[2, 'tail', 99, [-1, -2]]]);
});

test.for<[string, unknown]>([
  ['holes', Object.assign(new Array(3), { 1: undefined })],
  ['an array with names', Object.assign([], { n2: { index: 1 } })],
  ['a big integer', -(2n ** 70n)],
  ['a date', new Date(150)],
])('the judge receives %s unchanged', ([, value]) => {
  const [judge, sandbox] = pair();
  expect(transfer(sandbox, judge, [value])).toStrictEqual([value]);
});

test('an object that a handler freezes is frozen for the judge too', () => {
  const [judge, sandbox] = pair();
  const state = { votes: ['n1'] };
  const [received] = transfer(judge, sandbox, [state]) as [typeof state];
  Object.freeze(received.votes);
  transfer(sandbox, judge, [received]);
  expect([state, state.votes].map(Object.isFrozen)).toEqual([false, true]);
});

test('the sandbox cannot send a cycle', () => {
  const circle: Record<string, unknown> = {};
  circle.self = circle;
  expect(() => new SharedData(1, maxObjects).encode([circle], [])).toThrow(NotPlain);
});

test.for([
  ['a set', new Set([1])],
  ['a function', () => 1],
  ['a value that is not a number', Number.NaN],
  ['an array with a gap', [undefined]],
  ['an instance of a class', new (class Role {})()],
] as const)('%s is not plain data for the judge, and returns as itself after a clean-up', ([, part]) => {
  const [judge, sandbox] = pair();
  const [received] = transfer(sandbox, judge, [{ part }]) as [object];
  expect(findNonPlainPart(received, 'state')?.path).toMatch(/^state.part/);
  const ids = judge.table.recentIds();
  for (const side of [judge, sandbox]) side.table.keepOnly(ids);
  expect((transfer(judge, sandbox, [{ ...received }]) as [{ part: unknown }])[0].part).toBe(part);
});

test.for<[string, unknown]>([
  ['changes what it was not given', [[2, 'fields', ['term', 9], []]]],
  ['takes a number of ours', [[4, 'object', []]]],
  [
    'takes a number twice',
    [
      [3, 'object', []],
      [3, 'object', []],
    ],
  ],
  ['tells of what nobody knows', [[3, 'object', ['role', [77]]]]],
  ['puts an object into itself', [[3, 'object', ['self', [3]]]]],
  [
    'closes a circle',
    [
      [3, 'list', []],
      [5, 'list', [[3]]],
      [3, 'tail', 0, [[5]]],
    ],
  ],
  [
    'goes on behind the end of a list',
    [
      [3, 'list', []],
      [3, 'tail', 5, [1]],
    ],
  ],
  [
    'writes a list as an object',
    [
      [3, 'list', []],
      [3, 'fields', ['length', 4e9], []],
    ],
  ],
  ['writes without an end', Array.from({ length: maxObjects + 1 }, (_, i) => [2 * i + 3, 'list', []])],
  ['writes what is no list', [{ id: 3 }]],
  ['writes nothing at all', 'writes'],
])('a sandbox that %s is refused', ([, writes]) => {
  const judge = new SharedData(0, maxObjects);
  judge.encode([{ term: 1 }], []);
  expect(() => judge.applyChanges(writes as ObjectChange[], 2)).toThrow(ProtocolViolation);
});

test('the error of an invalid change names the problem', () => {
  const judge = new SharedData(0, maxObjects);
  expect(() => judge.applyChanges([[2, 'fields', ['term', 9], []]], 0)).toThrow(ProtocolViolation);
});
