/** Compares sorted lists with the results of sorting and filtering. */
import { expect, test } from 'vitest';
import { find, findByPrefix, findPosition, put, putAll, remove } from './sorted-list.ts';

const listOf = (...keys: string[]) => keys.map((key) => ({ key }));

test('items are sorted by key, independent of the order in which they are added', () => {
  const list: { key: string }[] = [];
  const keys = ['b', 'a/b', '10', 'a', '', 'B', 'a0', '9', 'a/', '__proto__'];
  for (const key of keys) put(list, { key });
  expect(list.map(({ key }) => key)).toEqual([...keys].sort());
  for (const key of keys) expect(find(list, key)).toEqual({ key });
});

test('an item replaces the one with the same key', () => {
  const list = [
    { key: 'a', value: 1 },
    { key: 'b', value: 2 },
  ];
  put(list, { key: 'a', value: 3 });
  expect(list).toEqual([
    { key: 'a', value: 3 },
    { key: 'b', value: 2 },
  ]);
});

test('a missing key is not found and not removed', () => {
  const list = listOf('a', 'c');
  expect([find(list, 'b'), find(list, 'd'), find([], 'a')]).toEqual([undefined, undefined, undefined]);
  expect([remove(list, 'b'), remove(list, 'c'), remove(list, 'c')]).toEqual([false, true, false]);
  expect(list).toEqual(listOf('a'));
});

test('a prefix finds only the keys that begin with it', () => {
  const list = listOf('a', 'a/', 'a/b', 'a0', 'b');
  expect(findByPrefix(list, 'a/')).toEqual(listOf('a/', 'a/b'));
  expect(findByPrefix(list, '')).toEqual(list);
  expect(findByPrefix(list, 'a/c')).toEqual([]);
  expect(findPosition(list, 'a/c')).toBe(3);
});

test('putAll has the same result as putting each item, for all subsets of four keys', () => {
  const subset = (bits: number, value: string) =>
    [...'abcd'].filter((_, i) => bits & (1 << i)).map((key) => ({ key, value }));
  for (let bits = 0; bits < 256; bits++) {
    const [list, expected, items] = [subset(bits, 'old'), subset(bits, 'old'), subset(bits >> 4, 'new')];
    putAll(list, items);
    for (const item of items) put(expected, item);
    expect(list).toEqual(expected);
  }
});
