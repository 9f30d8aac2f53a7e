/** Tests that fields with names such as `__proto__` arrive as data, and change no built-in object of the judge. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { MutableArguments } from './mutable-arguments.ts';
import { type ObjectChange, SharedData } from './shared-data.ts';
import { ValueTransfer } from './value-transfer.ts';

const inherited = Object.getOwnPropertyNames(Object.prototype);
const name = fc.oneof(fc.constantFrom(...inherited), fc.constantFrom('__proto__', 'constructor', 'prototype', 'a'));
const fieldsOf = (value: fc.Arbitrary<unknown>) =>
  fc.array(fc.tuple(name, value), { maxLength: 2 }).map(Object.fromEntries);
const values = (depth: number): fc.Arbitrary<unknown> =>
  depth === 0
    ? fc.nat(9)
    : fc.oneof(fc.nat(9), fieldsOf(values(depth - 1)), fc.array(values(depth - 1), { maxLength: 2 }));

const builtIns = [Array, Array.prototype, Function.prototype, ...inherited.map((key) => Reflect.get({}, key))];
const readBuiltIns = () =>
  builtIns.flatMap((each) => [
    Object.getPrototypeOf(each),
    ...Reflect.ownKeys(each).flatMap((key) => [key, Object.getOwnPropertyDescriptor(each, key)?.value]),
  ]);
const asJson = <T>(value: T): T => JSON.parse(JSON.stringify(value));

/** Each returns a function that sends the sandbox's object, and returns the judge's copy. */
const wires = {
  handlers() {
    const [judge, sandbox] = [new SharedData(0, 1_000), new SharedData(1, 1_000)];
    return (data: object) => {
      const writes: ObjectChange[] = [];
      const [encoded] = sandbox.encode([data], writes);
      judge.applyChanges(asJson(writes), 0);
      return judge.decode(asJson(encoded));
    };
  },
  'async stages'() {
    const side = (isJudge: boolean) => new MutableArguments(new ValueTransfer({} as never, {} as never), isJudge);
    const [judge, sandbox] = [side(true), side(false)];
    return (data: object) => {
      judge.applyChanges(asJson(sandbox.changes()));
      return judge.decode(asJson(sandbox.encode(data)));
    };
  },
};

test.for(Object.entries(wires))('the wire of %s leaves the built-in objects unchanged', ([, connect]) => {
  const before = readBuiltIns();
  // A field named `constructor` would confuse `toEqual`.
  const asEntries = (value: unknown): unknown =>
    typeof value === 'object' && value
      ? Object.keys(value)
          .sort()
          .map((key) => [key, asEntries(Reflect.get(value, key))])
      : value;
  return fc.assert(
    fc.property(fc.array(fieldsOf(values(3)), { minLength: 2, maxLength: 4 }), (versions) => {
      const [send, data] = [connect(), {}];
      for (const version of versions) {
        for (const key of Object.keys(data)) Reflect.deleteProperty(data, key);
        Object.defineProperties(data, Object.getOwnPropertyDescriptors(version));
        const received = send(data);
        expect(Object.getPrototypeOf(received)).toBe(Object.prototype);
        expect(asEntries(received)).toEqual(asEntries(version));
      }
      expect(readBuiltIns()).toEqual(before);
    }),
    { seed: 1, numRuns: 200 },
  );
});
