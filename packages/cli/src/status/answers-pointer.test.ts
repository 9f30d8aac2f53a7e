/** Tests that a text without a line of keys says where the answers to a step's cases are. */
import { findNextStep } from '@weekend/workshop/student/next-step';
import { readTask } from '@weekend/workshop/task';
import { election } from '@weekend/workshop/testing/submissions';
import { createTestWorkspace } from '@weekend/workshop/testing/test-workspace';
import { readStageStatuses, type StageStatus } from '@weekend/workshop/workspace/stage-progress';
import { afterEach, expect, test, vi } from 'vitest';
import { formatStatus } from './screen.ts';
import { stepLines } from './step-lines.ts';

afterEach(() => vi.unstubAllEnvs());

/** Returns the status of a student who has passed these milestones of stage 03. */
function statusAfter(passed: readonly string[]): string {
  const all = readStageStatuses(createTestWorkspace()).map((status): StageStatus => {
    if (status.stage.name !== election.name) return status;
    const milestones = status.milestones.map((each) =>
      passed.includes(each.id) ? { ...each, state: 'passed' as const } : each,
    );
    return { ...status, milestones, graded: true, editedAt: 1 };
  });
  return formatStatus(all, findNextStep(all), undefined);
}

test.for([
  ['en', 'Answers to the cases: press e'],
  ['ja', '例の答え：`watch` で e'],
] as const)('`status` and `watch --plain` point to the answers only if the step has cases (%s)', ([language, text]) => {
  vi.stubEnv('WEEKEND_LANG', language);
  const steps = readTask(election).steps.slice(0, 5);
  const expected = steps.map(({ cases }) => cases !== undefined);
  expect(new Set(expected).size).toBe(2);
  expect(steps.map((step) => stepLines(election, step).join().includes(text))).toEqual(expected);
  const statuses = steps.map((_, i) => statusAfter(steps.slice(0, i).flatMap(({ milestones }) => milestones)));
  expect(statuses.map((status) => status.includes(text))).toEqual(expected);
});
