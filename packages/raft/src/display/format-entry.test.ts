import { expect, test } from 'vitest';
import { formatEntry } from './format-entry.ts';

const id = { session: null, seq: 1 };
const put = { kind: 'put', key: 'x', value: 'c', flags: 0 };
const entryOf = (write: object, request: object = id) => ({ term: 5, command: { kind: 'write', id: request, write } });

test.each([
  [entryOf(put), 'term 5: x=c'],
  [entryOf({ ...put, value: 'a, b' }), 'term 5: x="a, b"'],
  [entryOf({ ...put, flags: 3, cas: 0 }), 'term 5: x=c flags=3 cas=0'],
  [entryOf(put, { session: null, seq: 2 }), 'term 5: x=c #2'],
  [entryOf(put, { session: 's1', seq: 1 }), 'term 5: x=c s1#1'],
  [entryOf({ kind: 'delete', key: 'x' }), 'term 5: delete x'],
  [entryOf({ kind: 'delete-tree', prefix: '' }), 'term 5: delete-tree ""'],
  [{ term: 2, command: { kind: 'no-op' } }, 'term 2: no-op'],
  [{ term: 2, command: { kind: 'no-op', members: { version: 1 } } }, 'term 2: no-op members={"version":1}'],
])('shortens entry %#', (entry, text) => {
  expect(formatEntry(entry, JSON.stringify)).toBe(text);
});

test.each([
  { ...entryOf(put), index: 1 },
  { ...entryOf(put), term: '5' },
  { term: 5, command: put },
  { term: 5, command: entryOf(put) },
  { term: 5, command: null },
  entryOf({ ...put, value: 1 }),
  entryOf({ ...put, kind: 'delete' }),
  entryOf(put, { seq: 1 }),
  Object.defineProperty({ term: 5 }, 'command', { enumerable: true, get: () => expect.unreachable() }),
])('leaves wrong shape %# alone', (value) => {
  expect(formatEntry(value, JSON.stringify)).toBeUndefined();
});
