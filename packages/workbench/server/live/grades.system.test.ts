/**
 * Tests that only one grade per stage runs at a time. A newer grade replaces the running one, whose result would belong to old
 * code.
 */
import { expect, test } from 'vitest';
import type { GradeEvent, WireGrade } from '../http-types.ts';
import { grade } from '../testing/desk.ts';
import { Grades } from './grades.ts';

function bench() {
  const waiting: { resolve(grade: WireGrade): void; reject(error: Error): void; signal: AbortSignal }[] = [];
  const messages: string[] = [];
  const grades = new Grades(
    {
      stages: () => [],
      grade: (_stage, _hear, signal) => new Promise((resolve, reject) => waiting.push({ resolve, reject, signal })),
      language: () => undefined,
    },
    (event: GradeEvent) => messages.push(`${event.run} ${event.kind}`),
  );
  return { grades, waiting, messages };
}

test('a newer grade cancels the older one, which then sends no more events', async () => {
  const { grades, waiting, messages } = bench();
  const first = grades.start('election', 'asked');
  const second = grades.start('election', 'saved');
  expect(waiting.map(({ signal }) => signal.aborted)).toEqual([true, false]);
  waiting[0]?.resolve(grade);
  waiting[1]?.resolve({ ...grade, ms: 2 });
  await Promise.all([first, second]);
  expect(messages).toEqual(['1 began', '2 began', '1 called-off', '2 graded']);
  expect(grades.standing('election').grade?.ms).toBe(2);
});

test('grades of two stages run in parallel', () => {
  const { grades, waiting } = bench();
  void grades.start('election', 'asked');
  void grades.start('kv-store', 'asked');
  expect(waiting.map(({ signal }) => signal.aborted)).toEqual([false, false]);
});

test('reports an error of the grader as such', async () => {
  const { grades, waiting, messages } = bench();
  const run = grades.start('election', 'asked');
  waiting[0]?.reject(new Error('no memory'));
  await run;
  expect(messages).toEqual(['1 began', '1 could-not']);
  expect(grades.standing('election')).toMatchObject({ running: false, error: expect.stringContaining('no memory') });
});
