import { ObservedCounter } from '@weekend/concurrency/watched-counter';
import { beforeAll, describe, expect, test } from 'vitest';
import { CounterInterleaving } from './counter-interleaving.ts';

let current: ObservedCounter | undefined;
beforeAll(() => ObservedCounter.install(() => current));

function interleave(interruptions: readonly number[], act: (counter: Int32Array) => void) {
  const interleaving = new CounterInterleaving(interruptions);
  const observed = new ObservedCounter(interleaving);
  current = observed;
  act(observed.counter);
  current = undefined;
  return interleaving.result(observed.seen);
}

const increment = (counter: Int32Array) => {
  counter[0] = (counter[0] ?? 0) + 1;
};

describe('another thread', () => {
  test('adds between a read and a write, and its update is lost', () => {
    expect(interleave([1], increment)).toMatchObject({ value: 1, added: 1, atomics: 0, unseen: false });
    expect(interleave([2], increment)).toMatchObject({ value: 1, added: 1 });
  });

  test('adds before or after both, and its update is kept', () => {
    expect(interleave([0], increment)).toMatchObject({ value: 2, added: 1 });
    expect(interleave([3], increment)).toMatchObject({ value: 2, added: 1 });
  });

  test('adds nothing at other moments', () => {
    expect(interleave([], increment)).toMatchObject({ value: 1, added: 0 });
    expect(interleave([99], increment)).toMatchObject({ value: 1, added: 0 });
  });

  test('cannot interrupt a function of Atomics', () => {
    const result = interleave([0, 1], (counter) => Atomics.add(counter, 0, 1));
    expect(result).toMatchObject({ value: 3, added: 2, atomics: 1, unseen: false });
  });

  test('adds between two functions of Atomics', () => {
    const inTwoSteps = (counter: Int32Array) => Atomics.store(counter, 0, Atomics.load(counter, 0) + 1);
    expect(interleave([1], inTwoSteps)).toMatchObject({ value: 1, added: 1, atomics: 2 });
  });

  test('adds before a function of the array is called', () => {
    const byFunctions = (counter: Int32Array) => counter.fill((counter.at(0) ?? 0) + 1);
    const results = [0, 1, 2, 3, 4, 5, 6, 7].map((occasion) => interleave([occasion], byFunctions).value);
    expect(results).toContain(1);
  });
});

test('a change through a second array of the same memory is noticed', () => {
  const around = interleave([], (counter) => {
    const own = new Int32Array(counter.buffer);
    own[0] = 1;
  });
  expect(around.unseen).toBe(true);

  const atomically = interleave([], (counter) => Atomics.add(new Int32Array(counter.buffer), 0, 1));
  expect(atomically).toMatchObject({ value: 1, unseen: false });
});

test('Atomics works as usual with other memory', () => {
  const other = new Int32Array(new SharedArrayBuffer(8));
  expect(interleave([], () => Atomics.add(other, 1, 5))).toMatchObject({ value: 0, atomics: 0 });
  expect(Atomics.load(other, 1)).toBe(5);
});
