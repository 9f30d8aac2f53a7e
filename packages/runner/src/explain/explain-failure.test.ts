import { expect, test } from 'vitest';
import { isGraderField } from './explain-failure.ts';

test('`applied` is the grader’s record in stage 04, but the student’s vector clock in stage 02', () => {
  expect(isGraderField('log-replication', 'applied[2].index')).toBe(true);
  expect(isGraderField('consistency', 'applied.n1')).toBe(false);
});
