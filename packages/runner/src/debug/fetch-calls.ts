/** Fetches all calls of a failure with all their values. These can have megabytes, so a normal grade leaves them out. */
import type { CallValues } from '@weekend/grading/code-lines';
import type { Failure } from '@weekend/workshop/grade';
import { type GradeRequest, gradeSubmission } from '../grade/grade-submission.ts';

export type FailureWithCalls = Failure & { calls: CallValues[] };

/**
 * Grades the milestone again, with the files as they are now. `graded` is the failure that the caller shows, in English.
 * Returns undefined if this failure does not repeat.
 */
export async function fetchCalls(
  request: GradeRequest & { milestone: string },
  graded: Pick<Failure, 'message' | 'story'>,
): Promise<FailureWithCalls | undefined> {
  const { milestones } = await gradeSubmission({ trace: 'if-small', ...request, calls: true });
  const failure = milestones[0]?.failure;
  const isSame = failure?.message === graded.message && failure.story.join() === graded.story.join();
  return isSame && failure.calls ? { ...failure, calls: failure.calls } : undefined;
}

/** Returns the position in `calls` of the call that the report shows, or -1 if there is no call. */
export function findReportedCall({ calls = [], values, executed: [last] = [] }: Failure): number {
  const index = calls.findIndex(({ number }) => number === values?.number);
  const end = last?.event ?? Number.POSITIVE_INFINITY;
  return index >= 0 ? index : calls.findLastIndex(({ turn }) => (turn?.event ?? 0) <= end);
}
