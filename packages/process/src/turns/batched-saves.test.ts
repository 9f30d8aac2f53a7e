/** Tests that combined saves have the same effect as the saves one by one, and that a gap in a list is an error. */
import { applyChanges, type Changes, type Shape } from '@weekend/protocol';
import { expect, test } from 'vitest';
import { BatchedSaves } from './batched-saves.ts';

type Fields = Record<string, unknown>;
type Anything = Shape & { Durable: Fields };

const tail = (from: number, ...items: unknown[]) => ({ log: { from, items } });

const turns: Changes<Fields>[][] = [
  [{ term: 1 }, { term: 2, vote: 'n1' }, { vote: null }],
  [tail(3, 'd'), tail(4, 'e', 'f'), tail(5, 'x')],
  [tail(3, 'd', 'e'), tail(1, 'x'), tail(2)],
  [{ log: ['x', 'y'] }, tail(2, 'z'), tail(1, 'u')],
  [tail(2, 'x'), { log: [] }, tail(0, 'y')],
  [tail(3, 'd'), { log: undefined }, tail(0, 'a')],
  [{ log: 7 }, { log: ['a'] }, tail(1, 'b')],
  [tail(3), {}, { other: [1] }, { other: { from: 1, items: [2] } }],
];

test.each(turns.map((saves) => [saves]))('%j have the same effect when combined', (saves) => {
  const saved = { term: 0, log: ['a', 'b', 'c'] };
  const one: Fields = structuredClone(saved);
  const other: Fields = structuredClone(saved);
  for (const changes of saves) applyChanges<Anything>(one, changes);
  const batch = new BatchedSaves(saved);
  batch.add(structuredClone(saves));
  applyChanges<Anything>(other, batch.take() ?? {});
  expect(other).toEqual(one);
});

test('the combined save of several turns has the same effect as their saves one by one', () => {
  const saved = { term: 0, log: ['a', 'b', 'c'] };
  const one: Fields = structuredClone(saved);
  const other: Fields = structuredClone(saved);
  const batch = new BatchedSaves(saved);
  for (const changes of [
    tail(3, 'd'),
    { term: 1 },
    tail(4, 'e'),
    tail(2, 'x'),
    tail(3, 'y'),
    { log: ['z'] },
    tail(1, 'u'),
  ]) {
    applyChanges<Anything>(one, changes);
    batch.add([structuredClone(changes)]);
  }
  applyChanges<Anything>(other, batch.take() ?? {});
  expect(other).toEqual(one);
});

test('without saves, there is no combined save', () => {
  const batch = new BatchedSaves({});
  batch.add([]);
  expect(batch.take()).toBeUndefined();
  batch.add([{ term: 1 }]);
  expect([batch.take(), batch.take()]).toEqual([{ term: 1 }, undefined]);
});

test('a tail that leaves a gap throws an error, and nothing of its turn is saved', () => {
  const batch = new BatchedSaves({ log: ['a'] });
  expect(() => batch.add([tail(1, 'b'), tail(3, 'd')])).toThrow(
    'Cannot change the list "log" from position 3: expected 0 to 2',
  );
  expect(() => batch.add([tail(2, 'c')])).toThrow('expected 0 to 1');
  expect(batch.take()).toBeUndefined();
  batch.add([tail(1, 'b')]);
  expect(batch.take()).toEqual(tail(1, 'b'));
});

test('a list that was replaced or deleted counts as empty', () => {
  for (const log of ['a text', undefined, null]) {
    const batch = new BatchedSaves({ log: ['a', 'b'] });
    batch.add([{ log }]);
    expect(() => batch.add([tail(2, 'c')])).toThrow('expected 0 to 0');
  }
});

test('a tail needs a whole position in a list, and a list replaces the one before it', () => {
  for (const from of [-1, 0.5]) expect(() => new BatchedSaves({ log: ['a'] }).add([tail(from)])).toThrow(RangeError);
  expect(() => new BatchedSaves({ log: 'a text' }).add([tail(1)])).toThrow('expected 0 to 0');
  const batch = new BatchedSaves({});
  batch.add([{ log: ['a'] }, { log: ['b'] }]);
  expect(batch.take()).toEqual({ log: ['b'] });
});
