import { expect, test } from 'vitest';
import { hideInternals } from './shared-objects.ts';

/** Returns the value as a function of the student receives it. */
const received = <Value>(value: Value): Value =>
  (hideInternals({ take: (given: unknown) => given }).take as (given: Value) => Value)(value);

class Store {
  readonly contents = new Map([['a', '1']]);
  async get(key: string): Promise<string | undefined> {
    return this.contents.get(key);
  }
  async batch(operations: unknown[]): Promise<unknown[]> {
    return operations;
  }
  async *iterator(): AsyncGenerator<[string, string]> {
    yield* this.contents;
  }
}

test('a store and its iterator work, and have only the members of their contracts', async () => {
  const store = received(new Store());
  expect(store.contents).toBeUndefined();
  expect(await store.get('a')).toBe('1');
  const pairs: unknown[] = [];
  for await (const pair of store.iterator()) pairs.push(pair);
  expect(pairs).toEqual([['a', '1']]);
  expect(Symbol.asyncDispose in store.iterator()).toBe(false);
});

test('an array that the student passes on keeps only its items', async () => {
  const operations = await received(new Store()).batch([Object.assign([1], { type: 'put' })]);
  expect(Object.keys(operations[0] as object)).toEqual(['0']);
});

test('an account keeps its identity, and hides the state of its lock', () => {
  const account = { id: 1, lock: { held: true, acquire() {}, run() {} }, read() {}, write() {} };
  expect(received(account)).toBe(received(account));
  expect(Object.keys(received(account).lock)).toEqual(['acquire', 'run']);
});

test('a world shows the current time, but cannot wake a sleeper', () => {
  const world = { now: 0, wait() {}, block() {}, wakeNext() {} };
  const facade = received(world);
  world.now = 5;
  expect([facade.now, facade.wakeNext]).toEqual([5, undefined]);
});

test.each([[[1]], [{ run: 1 }], [new Int32Array(1)], [() => 1], [null]])('%o is passed unchanged', (value) => {
  expect(received(value)).toBe(value);
});
