/**
 * Tests that values keep their type, that an object sent back is the original one, and that each side can use only what it was
 * given.
 */
import { expect, test } from 'vitest';
import { MutableArguments } from './mutable-arguments.ts';
import { memberNames } from './remote-proxy.ts';
import {
  type ExportedObjects,
  type ImportedObjects,
  MessageTooLarge,
  type TransferredValue,
} from './remote-references.ts';
import { ProtocolViolation } from './shared-data.ts';
import { ValueTransfer } from './value-transfer.ts';

const exporter: ExportedObjects = {
  describe: memberNames,
  error: ({ name, message }) => ({ name, message, frames: [] }),
};

const requests: unknown[] = [];
const importer: ImportedObjects = {
  call: (...call) => requests.push(call),
  callMethod: (...call) => requests.push(call),
  post: async () => {},
  field: () => 'a field',
  error: ({ message }) => new Error(message),
  settled: () => {},
};

const pair = () => [new ValueTransfer(exporter, importer), new ValueTransfer(exporter, importer)] as const;
const asJson = (encoded: TransferredValue): TransferredValue => JSON.parse(JSON.stringify(encoded));

test.for<[string, unknown]>([
  ['leaves', ['x', 1, true, null]],
  ['what JSON does not know', [undefined, Number.NaN, Number.POSITIVE_INFINITY, -0, 12n]],
  ['fields', { a: { b: [{ c: undefined }] }, 'with "signs"': 1 }],
  ['a field that is called as the prototype is', JSON.parse('{"__proto__":{"then":1}}')],
])('%s are copied unchanged', ([, value]) => {
  const [here, there] = pair();
  const received = there.decode(asJson(here.encode(value)));
  expect(received).toEqual(value);
  expect(Object.getPrototypeOf(received)).toBe(Object.getPrototypeOf(value));
});

test('a frozen list is frozen on the other side too', () => {
  const [here, there] = pair();
  expect(Object.isFrozen(there.decode(asJson(here.encode(Object.freeze([1])))))).toBe(true);
});

test('functions, errors, objects and promises come back as the same ones', () => {
  const [here, there] = pair();
  const exported = [
    () => 1,
    new Error('planned'),
    new (class Lock {
      acquire() {}
    })(),
    new Promise(() => {}),
  ];
  const heard = there.decode(asJson(here.encode(exported))) as unknown[];
  expect(heard.map((each) => typeof each)).toEqual(['function', 'object', 'object', 'object']);
  expect((heard[1] as Error).message).toBe('planned');
  expect((heard[2] as object).constructor.name).toBe('Lock');
  const returned = here.decode(asJson(there.encode(heard))) as unknown[];
  for (const [i, each] of returned.entries()) expect(each).toBe(exported[i]);
});

test('a promise settles once, and no other one does', async () => {
  const [here, there] = pair();
  const received = there.decode(asJson(here.encode(new Promise(() => {})))) as Promise<unknown>;
  there.settle('mine', 1, 'done', 'tea');
  expect(await received).toBe('tea');
  expect(() => there.settle('mine', 1, 'done', 'coffee')).toThrow(ProtocolViolation);
});

test.for<[string, unknown]>([
  ['a number that nobody knows', ['mine', 7]],
  ['a thing that was not lent', ['yours', 7]],
  ['a kind of its own', ['map', []]],
  ['an object', { term: 1 }],
  ['a number that is none', ['function', '1']],
  ['an error without words', ['error', 1, { name: 'Error' }]],
  ['a field without a name', ['data', [1, 2]]],
])('%s is refused', ([, encoded]) => {
  expect(() => pair()[1].decode(encoded)).toThrow(ProtocolViolation);
});

test('a value is sent completely or not at all', () => {
  const [here, there] = pair();
  const lock = () => {};
  const circle: unknown[] = [lock];
  circle.push(circle);
  expect(() => here.encode(circle)).toThrow(MessageTooLarge);
  expect(typeof there.decode(asJson(here.encode(lock)))).toBe('function');
});

test('the other side can use only references that it received', () => {
  const [here] = pair();
  here.encode({ acquire() {}, held: false });
  expect(() => here.objectOf(1, 'methods', 'hasOwnProperty')).toThrow(ProtocolViolation);
  expect(() => here.functionOf(1)).toThrow(ProtocolViolation);
});

test('later changes of a passed object are visible on the other side', () => {
  const [here, there] = pair().map((each, i) => new MutableArguments(each, i === 0)) as [
    MutableArguments,
    MutableArguments,
  ];
  const peers = ['n1'];
  const changes: Record<string, unknown> = { term: 1, peers };
  const received = there.decode(asJson(here.encode(changes))) as typeof changes;
  const inside = received.peers;
  peers.push('n2');
  changes.term = 7;
  there.applyChanges(JSON.parse(JSON.stringify(here.changes())));
  expect(received).toEqual({ term: 7, peers: ['n1', 'n2'] });
  expect(received.peers).toBe(inside);
  expect(there.decode(asJson(here.encode(changes)))).toBe(received);
});

test('the sandbox cannot change an object that the judge passed on', () => {
  const [judge, sandbox] = pair().map((each, i) => new MutableArguments(each, i === 0)) as [
    MutableArguments,
    MutableArguments,
  ];
  const [script, counter] = [{ term: 1 }, new Int32Array(1)];
  const received = sandbox.decode(asJson(judge.encode(script))) as typeof script;
  const counted = sandbox.decode(asJson(judge.encode(counter))) as Int32Array;
  received.term = 99;
  counted[0] = 5;
  judge.applyChanges(JSON.parse(JSON.stringify(sandbox.changes())));
  expect([script.term, counter[0]]).toEqual([1, 5]);
});

test('the judge restores a changed copy when it passes the object again', () => {
  const [here, there] = pair();
  const [judge, sandbox] = [new MutableArguments(here, true), new MutableArguments(there, false)];
  const changes = { term: 1 };
  Object.assign(sandbox.decode(judge.encode(changes)) as object, { term: 99 });
  judge.applyChanges(sandbox.changes());
  expect(judge.changes()).toEqual([]);
  const again = judge.encode(changes);
  sandbox.applyChanges(judge.changes());
  expect(sandbox.decode(again)).toEqual({ term: 1 });
});

test('shared data cannot contain an object of the judge', () => {
  const [here] = pair();
  const judge = new MutableArguments(here, true);
  const data = ['data', ['store', ['yours', here.exportObject({ syncs: 0 })]]];
  expect(() => judge.decode(['shared', data])).toThrow(ProtocolViolation);
  judge.decode(['shared', ['data', []]]);
  expect(() => judge.applyChanges([[1, data]])).toThrow(ProtocolViolation);
});

test('a method keeps a name that all objects inherit', () => {
  const methods = Object.getOwnPropertyNames(Object.prototype);
  expect(Object.keys(pair()[0].decode(['object', 1, '', methods, [], []]) as object)).toEqual(methods);
});
