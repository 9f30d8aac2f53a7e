import { describe, expect, test } from 'vitest';
import type { Changes } from './contract.ts';
import { applyChanges, applySaves, isTail } from './disk.ts';

interface Counting {
  State: object;
  Message: { kind: 'none' };
  Timer: 'none';
  Durable: { term: number; votedFor: string | null; log: string[] };
}
type Disk = Partial<Counting['Durable']>;

const after = (disk: Disk, ...saves: Changes<Counting['Durable']>[]): Disk => {
  applySaves<Counting>(disk, saves);
  return disk;
};

describe('a save', () => {
  test('replaces the given fields and keeps the others', () => {
    expect(after({ term: 1, votedFor: 'n1' }, { term: 2 })).toEqual({ term: 2, votedFor: 'n1' });
    expect(after({}, { votedFor: null })).toEqual({ votedFor: null });
  });

  test('replaces a whole list, or only its end', () => {
    expect(after({ log: ['a', 'b', 'c'] }, { log: ['x'] })).toEqual({ log: ['x'] });
    expect(after({ log: ['a', 'b', 'c'] }, { log: { from: 3, items: ['d'] } })).toEqual({ log: ['a', 'b', 'c', 'd'] });
    expect(after({ log: ['a', 'b', 'c'] }, { log: { from: 1, items: ['x'] } })).toEqual({ log: ['a', 'x'] });
    expect(after({ log: ['a', 'b', 'c'] }, { log: { from: 0, items: [] } })).toEqual({ log: [] });
    expect(after({}, { log: { from: 0, items: ['a'] } })).toEqual({ log: ['a'] });
  });

  test('can have fields with any name', () => {
    const names = ['__proto__', 'constructor'];
    const disk: Record<string, unknown> = {};
    for (const name of names) {
      applyChanges(disk, JSON.parse(`{"${name}":1}`));
      applyChanges(disk, JSON.parse(`{"${name} 2":{"from":0,"items":["a"]}}`));
    }
    applyChanges(disk, JSON.parse('{"__proto__":[]}'));
    applyChanges(disk, JSON.parse('{"__proto__":{"from":0,"items":["b"]}}'));
    expect(Object.entries(disk)).toEqual([
      ['__proto__', ['b']],
      ['__proto__ 2', ['a']],
      ['constructor', 1],
      ['constructor 2', ['a']],
    ]);
  });

  test('stores a copy of the data', () => {
    const entry = { term: 1 };
    const [whole, end]: [Record<string, unknown>, Record<string, unknown>] = [{}, {}];
    applyChanges(whole, { log: [entry] });
    applyChanges(end, { log: { from: 0, items: [entry] } });
    entry.term = 9;
    expect([whole, end]).toEqual([{ log: [{ term: 1 }] }, { log: [{ term: 1 }] }]);
  });

  test('of an end that begins beyond the list throws a clear error', () => {
    expect(() => after({ log: ['a'] }, { log: { from: 2, items: ['c'] } })).toThrow(
      'Cannot change the list "log" from position 2: expected 0 to 1',
    );
    expect(() => after({}, { log: { from: 1, items: [] } })).toThrow('expected 0 to 0');
    expect(() => after({}, { log: { from: -1, items: [] } })).toThrow('position -1');
    expect(() => after({ log: ['a', 'b'] }, { log: { from: 0.5, items: [] } })).toThrow('position 0.5');
  });
});

describe('the saves of one turn', () => {
  test('are applied in order', () => {
    expect(
      after({}, { log: ['a', 'b', 'c'] }, { log: { from: 1, items: ['x'] } }, { log: { from: 2, items: ['y'] } }),
    ).toEqual({
      log: ['a', 'x', 'y'],
    });
  });

  test('are all refused if one of them is invalid, and the disk stays unchanged', () => {
    const disk: Disk = { term: 1, log: ['a', 'b'] };
    const saves: Changes<Counting['Durable']>[] = [{ term: 2 }, { log: ['a'] }, { log: { from: 2, items: ['c'] } }];
    expect(() => after(disk, ...saves)).toThrow('expected 0 to 1');
    expect(disk).toEqual({ term: 1, log: ['a', 'b'] });
  });
});

test('only an object with a starting position and a list of items is the end of a list', () => {
  expect(isTail({ from: 0, items: [] })).toBe(true);
  for (const other of [null, 'text', [], {}, { from: 0 }, { from: 'n1', items: [] }, { from: 0, items: 'none' }])
    expect(isTail(other)).toBe(false);
});
