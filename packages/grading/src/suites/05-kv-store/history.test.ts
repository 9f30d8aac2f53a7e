/**
 * Tests the check of the clients' history: it finds every wrong result, and never accepts a history that it could not check
 * completely.
 */
import type { Answer } from '@weekend/raft';
import { expect, test } from 'vitest';
import { cas, get, put } from './client-requests.ts';
import { judge } from './history.ts';
import type { Client, ObservedRequest } from './simulated-client.ts';

const written: Answer = { kind: 'written', done: true, index: 1 };

const read = (value: string | null): Answer => ({
  kind: 'read',
  pairs: value === null ? [] : [{ key: 'x', value, flags: 0, createIndex: 1, modifyIndex: 1 }],
  index: 1,
  knownLeader: true,
  lastContact: 0,
});

const who = (me: string, seen: ObservedRequest[], waiting: Client['waiting'] = null): Client => ({
  ...{ me, at: 'n1', asked: seen.length, writes: 0, waiting, abandoned: [], seen, found: {} },
});

const puts = (value: string, since: number, at: number): ObservedRequest => ({
  ask: put('x', value),
  since,
  at,
  answer: written,
});

const reads = (
  mode: 'default' | 'consistent' | 'stale',
  value: string | null,
  since: number,
  at: number,
): ObservedRequest => ({
  ask: get('x', mode),
  since,
  at,
  answer: read(value),
});

test('a linearizable history is accepted', () => {
  expect(judge([who('c1', [puts('a', 1, 2), reads('consistent', 'a', 3, 4)]), who('c2', [puts('b', 5, 6)])])).toBe(
    undefined,
  );
});

test('a read of an overwritten value is a mistake, and only the requests that prove it are shown', () => {
  const judgement = judge([
    who('c1', [puts('a', 1, 2), puts('b', 3, 4)]),
    who('c2', [reads('consistent', 'a', 5, 6), puts('c', 7, 8)]),
  ]);
  expect(judgement?.story).toEqual([
    'c1 from 1.0 to 2.0 ms: put x=a → written at 1',
    'c1 from 3.0 to 4.0 ms: put x=b → written at 1',
    'c2 from 5.0 to 6.0 ms: get x (consistent) → a',
  ]);
});

test('a stale read may return any earlier value', () => {
  expect(judge([who('c1', [puts('a', 1, 2), puts('b', 3, 4), reads('stale', 'a', 900, 901)])])).toBe(undefined);
});

test('a default read may be as old as a lease, but not older', () => {
  const overwritten = [puts('a', 1, 2), puts('b', 3, 1000)];
  expect(judge([who('c1', overwritten), who('c2', [reads('default', 'a', 1160, 1161)])])).toBe(undefined);
  expect(judge([who('c1', overwritten), who('c2', [reads('default', 'a', 1170, 1171)])])?.story).toHaveLength(3);
});

test('a write without a reply may have been applied, now or later', () => {
  const lost = who('c1', [], { id: { session: 'c1', seq: 1 }, ask: put('x', 'a'), since: 1 });
  const twice = [reads('consistent', null, 2, 3), reads('consistent', 'a', 4, 5)];
  expect(judge([lost, who('c2', twice)])).toBe(undefined);
  expect(
    judge([
      lost,
      who(
        'c2',
        twice.toReversed().map((seen, i) => ({ ...seen, since: i, at: i })),
      ),
    ]),
  ).toBeDefined();
});

test('a refused write did not happen, and its value must not be returned', () => {
  const refused: ObservedRequest = {
    ...{ ask: cas('x', 'a', 7), since: 1, at: 2, before: 'z' },
    answer: { kind: 'written', done: false, index: 1 },
  };
  expect(judge([who('c1', [refused, reads('consistent', 'a', 3, 4)])])?.story).toHaveLength(2);
});

test('a checker that runs out of its budget reports that it could not decide', () => {
  const judgement = judge([who('c1', [puts('a', 1, 9), { ...puts('b', 1, 9), before: null }])], { steps: 0 });
  expect(judgement?.failure.mistake?.id).toBe('not-decided');
});
