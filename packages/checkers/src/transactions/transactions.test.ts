import { describe, expect, test } from 'vitest';
import { readTransactions } from '../read/read-transactions.ts';
import type { TransactionModel } from './transaction.ts';
import type { IsolationLevel } from './transaction-verdict.ts';
import { judgeTransactions } from './transactions.ts';

/**
 * Creates a history. Each text describes one transaction: its outcome (`ok`, `info` or `fail`) and its accesses. With
 * `&` at the start, the transaction overlaps the previous one.
 */
function history(...transactions: string[]): string {
  const lines: string[] = [];
  for (const [process, text] of transactions.entries()) {
    const [, overlaps, type, value] = /^(& )?(\w+) (.*)$/.exec(text) as unknown as string[];
    const event = (name: string): string => `{:process ${process}, :type :${name}, :f :txn, :value ${value}}`;
    if (overlaps) lines.splice(-1, 0, event('invoke'));
    else lines.push(event('invoke'));
    lines.push(event(type as string));
  }
  return lines.join('\n');
}

function check(model: TransactionModel, level: IsolationLevel, ...transactions: string[]) {
  const verdict = judgeTransactions(readTransactions(history(...transactions), model), model, level);
  return verdict.kind === 'illegal' ? verdict.anomalies.map(({ name }) => name) : [verdict.kind];
}

describe('the anomalies of lists have Adya’s names', () => {
  test.each<[string, ...string[]]>([
    ['ok', 'ok [[:append x 1] [:r x [1]]]', 'ok [[:append x 2]]', 'ok [[:r x [1 2]]]'],
    ['G0', 'ok [[:append x 1] [:append y 1]]', '& ok [[:append x 2] [:append y 2]]', 'ok [[:r x [1 2]] [:r y [2 1]]]'],
    ['G1a', 'fail [[:append x 1]]', 'ok [[:r x [1]]]'],
    ['G1b', 'ok [[:append x 1] [:append x 2]]', '& ok [[:r x [1]]]', 'ok [[:r x [1 2]]]'],
    ['G1c', 'ok [[:append x 1] [:r y [2]]]', '& ok [[:append y 2] [:r x [1]]]'],
    ['G-single', 'ok [[:append x 1] [:append y 1]]', '& ok [[:r x nil] [:r y [1]]]', 'ok [[:r x [1]]]'],
    ['G2-item', 'ok [[:r x nil] [:append y 1]]', '& ok [[:r y nil] [:append x 1]]'],
    ['lost-update', 'ok [[:r x nil] [:append x 1]]', '& ok [[:r x nil] [:append x 2]]', 'ok [[:r x [1 2]]]'],
    ['internal', 'ok [[:append x 1] [:r x nil]]'],
    ['future-read', 'ok [[:r x [1]] [:append x 1]]'],
    ['incompatible-order', 'ok [[:append x 1]]', '& ok [[:append x 2]]', 'ok [[:r x [1 2]]]', 'ok [[:r x [2]]]'],
    ['duplicate-elements', 'ok [[:append x 1]]', 'ok [[:r x [1 1]]]'],
    ['dirty-update', 'fail [[:append x 1]]', 'ok [[:append x 2]]', 'ok [[:r x [1 2]]]'],
    ['unwritten', 'ok [[:r x [7]]]'],
  ])('%s', (name, ...transactions) => {
    expect(check('list-append', 'serializable', ...transactions)).toContain(name);
  });

  test('a stale read violates only strict serializability', () => {
    const stale = ['ok [[:append x 1]]', 'ok [[:r x nil]]'];
    expect(check('list-append', 'serializable', ...stale)).toEqual(['ok']);
    expect(check('list-append', 'strict-serializable', ...stale)).toEqual(['G-single-realtime']);
  });

  test('a transaction with unknown outcome may have happened or not', () => {
    expect(
      check('list-append', 'strict-serializable', 'info [[:append x 1]]', 'ok [[:r x nil]]', 'ok [[:r x [1]]]'),
    ).toEqual(['ok']);
    expect(
      check('list-append', 'strict-serializable', 'info [[:append x 1]]', 'ok [[:r x [1]]]', 'ok [[:r x nil]]'),
    ).not.toEqual(['ok']);
  });

  test('a cycle is shown line by line', () => {
    const text = history('ok [[:r x nil] [:append y 1]]', '& ok [[:r y nil] [:append x 1]]');
    const verdict = judgeTransactions(readTransactions(text, 'list-append'), 'list-append');
    expect(verdict).toMatchObject({
      anomalies: [
        { words: expect.stringContaining('line 4 → line 3: the first read key y = [], before the second wrote 1') },
      ],
    });
  });
});

describe('registers', () => {
  test.each<[string, IsolationLevel, ...string[]]>([
    ['ok', 'strict-serializable', 'ok [[:w x 1]]', 'ok [[:r x 1] [:w x 2]]', 'ok [[:r x 2]]'],
    ['ok', 'serializable', 'ok [[:w x 1]]', 'ok [[:w x 2]]', 'ok [[:r x 1]]'],
    ['no-serial-order', 'strict-serializable', 'ok [[:w x 1]]', 'ok [[:w x 2]]', 'ok [[:r x 1]]'],
    ['lost-update', 'serializable', 'ok [[:w x 1]]', 'ok [[:r x 1] [:w x 2]]', 'ok [[:r x 1] [:w x 3]]'],
    ['G1a', 'serializable', 'fail [[:w x 1]]', 'ok [[:r x 1]]'],
  ])('%s, %s', (name, level, ...transactions) => {
    expect(check('rw-register', level, ...transactions)).toContain(name);
  });
});

test.each([
  [
    '{:process 0, :type :invoke, :f :txn, :value [[:w 1 1]]}',
    'Line 1: `txn [[":w",1,1]]` is not a transaction of the model list-append',
  ],
  [
    history('ok [[:append x 1]]', 'ok [[:append x 1]]'),
    'Line 4: line 2 also writes 1 to the key x. Expected: each value is written to a key only once',
  ],
])('a history that cannot be checked is refused, and the error names the line', (text, message) => {
  expect(() => judgeTransactions(readTransactions(text, 'list-append'), 'list-append')).toThrow(message);
});
