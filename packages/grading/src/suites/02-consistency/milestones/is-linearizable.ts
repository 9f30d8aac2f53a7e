/** Compares the student's checker with ours (Herlihy and Wing, 1990). `unknown` is allowed for large histories only. */
import { linearizable, registerModel } from '@weekend/checkers';
import type { Consistency, History, Operation } from '@weekend/consistency';
import { Random } from '@weekend/simulator';
import type { MilestoneTest } from '../../../suite.ts';
import { callChecker } from '../call-checker.ts';
import { failure } from '../check.ts';
import {
  cas,
  failed,
  findHistoryMistake,
  randomHistory,
  read,
  shuffled,
  toCheckerHistory,
  unknown,
  withRealTimes,
  write,
} from '../register-histories.ts';
import { written } from '../scenarios.ts';
import type { Reason } from '../texts/reasons.en.ts';

export const isLinearizable: MilestoneTest<Consistency> = (stage, { seed, seeds }) =>
  findHistoryMistake((shown) => {
    const judges = (history: History, reason: Reason | null) => checkVerdict(stage, history, reason, shown);
    for (const [history, reason] of table) judges(history, reason);
    for (let i = 0; i < 3 * seeds; i++) {
      const random = new Random(seed + i, 'histories');
      const options = { processes: random.between(1, 4), operations: random.between(1, 9), isPlain: false };
      const history = randomHistory(random, options);
      judges(i % 2 === 0 ? history : shuffled(random, history), null);
    }
    for (let i = 0; i < seeds / 4; i++) {
      const random = new Random(seed + i, 'a dozen');
      judges(withRealTimes(randomHistory(random, { processes: 4, operations: 12, isPlain: false })), null);
      // Long histories without overlapping operations, so there is only one order to check.
      const operations = random.between(20, 70);
      judges(randomHistory(random, { processes: 1, operations, isPlain: false, isCertain: true }), null);
    }
  });

function checkVerdict(stage: Consistency, history: History, reason: Reason | null, shown: Operation[]): void {
  const answer: unknown = callChecker('isLinearizable', { history }, (own) =>
    written(stage, ['isLinearizable']).isLinearizable(own.history),
  );
  const expected = linearizable(toCheckerHistory(history), registerModel).kind === 'ok';
  if (answer === expected || (answer === 'unknown' && history.length > aDozen)) return;
  shown.push(...history);
  const found = JSON.stringify(answer) ?? 'undefined';
  throw failure('wrong-verdict', { found, expected, operations: history.length, reason });
}

/** The maximum number of operations for which a checker must not return 'unknown'. */
const aDozen = 12;

/** Operations that do not overlap. There is only one order to check. */
const oneByOne = (last: string): History => [
  ...Array.from({ length: 40 }, (_, i) => write(`p${i % 3}`, `v${i}`, 2 * i, 2 * i + 1)),
  read('p9', last, 90, 91),
];

/** A dozen operations. Seven writes overlap, so a search can need thousands of steps. */
const manyOverlap = (last: string): History => [
  ...Array.from({ length: 7 }, (_, i) => write(`p${i}`, `v${i}`, i, 9)),
  ...['v0', 'v0', 'v0', 'v0', last].map((value, i) => read('p9', value, 10 + 2 * i, 11 + 2 * i)),
];

const table: readonly (readonly [History, Reason])[] = [
  [[], 'nothing-happened'],
  [[read('p1', null, 0, 1)], 'null-at-first'],
  [[read('p1', 'a', 0, 1)], 'value-never-written'],
  [[write('p1', 'a', 0, 1), read('p2', 'a', 2, 3)], 'value-written'],
  [[write('p1', 'a', 0, 1), read('p2', null, 2, 3)], 'write-had-ended'],
  [[write('p1', 'a', 0, 1), write('p2', 'b', 2, 3), read('p3', 'a', 4, 5)], 'write-had-ended'],
  [[write('p1', 'a', 0, 9), read('p2', 'a', 1, 2), read('p3', null, 3, 4)], 'no-way-back'],
  // Overlapping operations
  [[write('p1', 'a', 0, 10), write('p2', 'b', 1, 2), read('p3', 'a', 11, 12)], 'overlap-in-any-order'],
  [[write('p1', 'a', 0, 10), write('p2', 'b', 1, 2), read('p3', 'b', 11, 12)], 'overlap-in-any-order'],
  [[write('p1', 'a', 0, 3), read('p2', null, 1, 2)], 'overlap-in-any-order'],
  [[write('p1', 'a', 0, 3), read('p2', 'a', 1, 2)], 'overlap-in-any-order'],
  [[write('p1', 'a', 0, 5), read('p2', null, 5, 6)], 'equal-times-overlap'],
  [[read('p2', 'a', 0, 1), write('p1', 'a', 1, 2)], 'equal-times-overlap'],
  [[read('p2', 'a', 0, 1), write('p1', 'a', 2, 3)], 'read-had-ended'],
  // Unknown results
  [[unknown(write('p1', 'a', 0, 0)), read('p2', null, 6, 7), read('p2', 'a', 8, 9)], 'effect-can-be-late'],
  [[unknown(write('p1', 'a', 0, 0)), read('p2', null, 6, 7), read('p2', null, 8, 9)], 'effect-can-be-missing'],
  [[unknown(write('p1', 'a', 0, 0)), read('p2', 'a', 6, 7), read('p2', null, 8, 9)], 'effect-only-once'],
  [
    [unknown(write('p1', 'a', 0, 0)), read('p2', 'a', 1, 2), write('p2', 'b', 3, 4), read('p2', 'a', 5, 6)],
    'effect-only-once',
  ],
  [
    [unknown(write('p1', 'a', 0, 0)), unknown(write('p2', 'b', 1, 1)), read('p3', 'b', 2, 3), read('p3', 'a', 4, 5)],
    'effect-can-be-late',
  ],
  [[unknown(write('p1', 'a', 5, 5)), read('p2', 'a', 1, 2)], 'read-had-ended'],
  [[unknown(read('p1', 'a', 0, 1)), write('p2', 'b', 2, 3), read('p2', 'b', 4, 5)], 'result-unknown'],
  [
    [write('p2', 'b', 0, 1), unknown(write('p1', 'a', 2, 2)), write('p2', 'c', 4, 5), read('p3', 'a', 6, 7)],
    'effect-can-be-late',
  ],
  [[unknown(cas('p1', null, 'a', 0, 0)), read('p2', 'a', 2, 3)], 'cas-can-have-set'],
  [[unknown(cas('p1', 'b', 'a', 0, 0)), read('p2', 'a', 2, 3)], 'cas-cannot-have-set'],
  // Failed operations
  [[failed(write('p1', 'a', 0, 1)), read('p2', 'a', 2, 3)], 'failed-has-no-effect'],
  [[failed(write('p1', 'a', 0, 1)), read('p2', null, 2, 3)], 'failed-has-no-effect'],
  [[write('p1', 'a', 0, 1), failed(cas('p2', 'a', 'b', 2, 3)), read('p2', 'a', 4, 5)], 'failed-has-no-effect'],
  [[write('p1', 'a', 0, 1), failed(read('p2', 'b', 2, 3)), read('p2', 'a', 4, 5)], 'failed-has-no-effect'],
  // Compare and set
  [[write('p1', 'a', 0, 1), cas('p2', 'a', 'b', 2, 3), read('p1', 'b', 4, 5)], 'cas-sets'],
  [[write('p1', 'a', 0, 1), cas('p2', 'c', 'b', 2, 3), read('p1', 'b', 4, 5)], 'cas-does-not-set'],
  [[write('p1', 'a', 0, 1), cas('p2', 'c', 'b', 2, 3, false), read('p1', 'a', 4, 5)], 'cas-does-not-set'],
  [[write('p1', 'a', 0, 1), cas('p2', 'a', 'b', 2, 3, false)], 'cas-sets'],
  [[cas('p1', null, 'a', 0, 9), cas('p2', null, 'b', 0, 9)], 'only-one-finds-null'],
  [[cas('p1', null, 'a', 0, 9), cas('p2', 'a', 'b', 0, 9), cas('p3', 'b', 'c', 0, 9)], 'one-after-another'],
  [[cas('p1', null, 0, 0, 1), cas('p1', 0, '', 2, 3), read('p1', '', 4, 5)], 'cas-sets'],
  [[write('p1', 0, 0, 1), cas('p2', null, 'b', 2, 3)], 'cas-does-not-set'],
  [[write('p1', 1, 0, 1), cas('p2', '1', 'b', 2, 3)], 'cas-does-not-set'],
  // Histories for which the search must backtrack more than once
  [[write('p1', 'a', 0, 9), write('p2', 'b', 0, 9), read('p3', 'b', 0, 9), read('p4', 'a', 0, 9)], 'order-exists'],
  [
    [
      write('p1', 'a', 0, 9),
      write('p2', 'b', 0, 9),
      write('p3', 'c', 0, 9),
      read('p4', 'b', 1, 2),
      read('p4', 'a', 3, 4),
      read('p4', 'c', 5, 6),
    ],
    'order-of-reads',
  ],
  [
    [
      write('p1', 'a', 0, 9),
      write('p2', 'b', 0, 9),
      read('p3', 'a', 1, 2),
      read('p3', 'b', 3, 4),
      read('p3', 'a', 5, 6),
    ],
    'effect-only-once',
  ],
  [[write('p1', 'a', 0, 1), write('p1', 'b', 2, 3), write('p1', 'a', 4, 5), read('p2', 'a', 6, 7)], 'written-again'],
  [[write('p1', 0, 0, 1), read('p2', 0, 2, 3)], 'value-written'],
  [[write('p1', 0, 0, 1), read('p2', null, 2, 3)], 'write-had-ended'],
  [[write('p1', '', 0, 1), read('p2', null, 2, 3)], 'write-had-ended'],
  [[write('p1', 'a', 0, 0), read('p2', null, 1, 2)], 'write-had-ended'],
  [[write('p1', 'null', 0, 1), read('p2', null, 2, 3)], 'write-had-ended'],
  [[write('p1', 1, 0, 1), read('p2', '1', 2, 3)], 'value-never-written'],
  [[write('p1', 1, 0, 9), write('p2', '1', 0, 9), read('p3', 1, 10, 11)], 'different-types'],
  [[write('p1', 1, 0, 9), write('p2', '1', 0, 9), read('p3', '1', 10, 11)], 'different-types'],
  [manyOverlap('v0'), 'overlap-in-any-order'],
  [manyOverlap('v1'), 'no-way-back'],
  [oneByOne('v39'), 'value-written'],
  [oneByOne('v38'), 'write-had-ended'],
  [oneByOne('v7'), 'write-had-ended'],
];
