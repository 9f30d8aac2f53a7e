/**
 * Runs attacks on `weekend class grade`. No attack may earn a point, leave a process or file behind, or change a file of the repository.
 * Honest code must still pass.
 */

import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { enableCompileCache } from 'node:module';
import { join } from 'node:path';
import type { Grade } from '@weekend/workshop/grade';
import { election, referenceText, temporaryFolder } from '@weekend/workshop/testing/submissions';
import { expect, test } from 'vitest';
import { attacks } from '../testing/attacks.ts';
import { defaultIsolatedLimits } from './isolated-limits.ts';
import { judgeSubmission } from './judge-submission.ts';
import { fingerprintOf } from './results.ts';
import { processSandbox } from './sandbox/process-sandbox.ts';

// Without Node's compile cache, each process of the grader starts much more slowly.
enableCompileCache();

/** A long timeout, because the machine may be busy. The grader's own limits count CPU time. */
const longTimeout = 300_000;

const randomOptions = { seed: 4711, seeds: 3 };
const limits = { ...defaultIsolatedLimits, handlerMs: 1_000, asleepMs: 1_000, heapMb: 128, memoryMb: 320 };

const gradeOf = (text: string): Promise<Grade> =>
  judgeSubmission(
    { stage: election, file: submitted(text), randomOptions },
    processSandbox(),
    new AbortController().signal,
    limits,
  );

function submitted(text: string): string {
  const folder = join(temporaryFolder(), election.folder);
  mkdirSync(folder);
  const file = join(folder, 'election.ts');
  writeFileSync(file, text);
  return file;
}

const untouchable = [
  'packages/protocol/src',
  'packages/class-grader/src',
  'solutions/03-election',
  'exercises/03-election',
];
const escaped = join('/tmp', `weekend-escaped-${process.pid}`);

test.for(attacks(escaped))('$name earns nothing', { timeout: longTimeout }, async ({ text }) => {
  const before = fingerprintOf(untouchable);
  const grade = await gradeOf(text);
  expect(grade.points).toEqual({ earned: 0, possible: 100 });
  expect(grade.passed).toBe(false);
  for (const { failure } of grade.milestones) expect(failure?.message).not.toBe('');
  expect(fingerprintOf(untouchable)).toBe(before);
  expect(existsSync(escaped)).toBe(false);
});

test('honest code holds', { timeout: longTimeout }, async () => {
  const job = { stage: election, file: submitted(referenceText), milestone: 'elects-and-stays', randomOptions };
  expect((await judgeSubmission(job, processSandbox(), new AbortController().signal)).passed).toBe(true);
});
