/**
 * Tests vector clocks (Fidge 1988, Mattern 1989): they show which of two events happened first, or whether they are concurrent.
 */
import type { ClockOrder, Consistency, VectorClock } from '@weekend/consistency';
import { Random } from '@weekend/simulator';
import { findMistake } from '../../../find-mistake.ts';
import type { MilestoneTest } from '../../../suite.ts';
import { callChecker } from '../call-checker.ts';
import { check } from '../check.ts';
import { formatClock } from '../plain-events.ts';
import { written } from '../scenarios.ts';

export const vectorClocks: MilestoneTest<Consistency> = (stage, { seed, seeds }) =>
  findMistake(() => {
    for (const [a, b, order] of table) compares(stage, a, b, order);
    for (const [a, b] of table) merges(stage, a, b);
    for (let i = 0; i < seeds; i++) {
      const random = new Random(seed + i, 'clocks');
      const [a, b] = [draw(random), draw(random)];
      compares(stage, a, b, orderOf(a, b));
      merges(stage, a, b);
    }
  });

const table: readonly (readonly [VectorClock, VectorClock, ClockOrder])[] = [
  [{}, {}, 'equal'],
  [{ n1: 1 }, { n1: 1 }, 'equal'],
  [{ n1: 1 }, { n1: 2 }, 'before'],
  [{ n1: 2 }, { n1: 1 }, 'after'],
  [{}, { n1: 1 }, 'before'],
  [{ n1: 1 }, {}, 'after'],
  [{ n1: 0 }, {}, 'equal'],
  [{}, { n1: 0, n2: 0 }, 'equal'],
  [{ n1: 1 }, { n2: 1 }, 'concurrent'],
  [{ n1: 1, n2: 1 }, { n2: 1, n3: 1, n4: 1 }, 'concurrent'],
  [{ n1: 1, n2: 2 }, { n1: 2, n2: 1 }, 'concurrent'],
  [{ n1: 1, n2: 2 }, { n1: 1, n2: 2, n3: 1 }, 'before'],
  [{ n2: 2, n1: 1 }, { n1: 1, n2: 2 }, 'equal'],
  [{ n1: 3 }, { n1: 1, n2: 1 }, 'concurrent'],
  [{ n1: 9, n2: 9, n3: 10 }, { n1: 10, n2: 10, n3: 10 }, 'before'],
];

function compares(stage: Consistency, a: VectorClock, b: VectorClock, expected: ClockOrder): void {
  const answer = callChecker('compareClocks', { a, b }, (own) =>
    written(stage, ['compareClocks']).compareClocks(own.a, own.b),
  );
  const values = { a: formatClock(a), b: formatClock(b), found: JSON.stringify(answer) ?? 'undefined', expected };
  check(answer === expected, 'wrong-clock-order', values);
}

function merges(stage: Consistency, a: VectorClock, b: VectorClock): void {
  const [answer, given] = callChecker(
    'mergeClocks',
    { a, b },
    (own) => [written(stage, ['mergeClocks']).mergeClocks(own.a, own.b), own] as const,
  );
  const expected = Object.fromEntries(names(a, b).map((name) => [name, Math.max(a[name] ?? 0, b[name] ?? 0)]));
  const isClock = typeof answer === 'object' && answer !== null;
  const found = isClock ? formatClock(answer) : `${JSON.stringify(answer)}`;
  const values = { a: formatClock(a), b: formatClock(b), found, expected: formatClock(expected) };
  const isRight = isClock && names(answer, expected).every((name) => (answer[name] ?? 0) === (expected[name] ?? 0));
  check(isRight, 'wrong-merge', values);
  check(answer !== given.a && answer !== given.b, 'clock-not-new', values);
}

function orderOf(a: VectorClock, b: VectorClock): ClockOrder {
  const differences = names(a, b).map((name) => (a[name] ?? 0) - (b[name] ?? 0));
  const [isLess, isMore] = [differences.some((each) => each < 0), differences.some((each) => each > 0)];
  if (isLess && isMore) return 'concurrent';
  if (isLess) return 'before';
  return isMore ? 'after' : 'equal';
}

const names = (a: VectorClock, b: VectorClock): string[] => [...new Set([...Object.keys(a), ...Object.keys(b)])];

const draw = (random: Random): VectorClock =>
  Object.fromEntries(['n1', 'n2', 'n3'].filter(() => random.happens(0.7)).map((name) => [name, random.below(3)]));
