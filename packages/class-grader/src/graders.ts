/** The ways to grade one submission. Each returns a grade, or throws an error if the submission could not be graded. */
import type { Grade } from '@weekend/workshop/grade';
import { judgeSubmission } from './judge-submission.ts';
import type { ObservedJob } from './run-isolated.ts';
import type { DockerContext } from './sandbox/container.ts';
import { dockerSandbox } from './sandbox/docker-sandbox.ts';
import { processSandbox } from './sandbox/process-sandbox.ts';

export type SubmissionGrader = (given: ObservedJob, signal: AbortSignal) => Promise<Grade>;

/** Grades in child processes, without Docker. */
export const gradeInProcesses: SubmissionGrader = (given, signal) => judgeSubmission(given, processSandbox(), signal);

/** Grades in containers of `image`, with the judge on this machine. */
export const gradeInContainers =
  (dockerContext: DockerContext, image: string): SubmissionGrader =>
  (given, signal) =>
    judgeSubmission(given, dockerSandbox(dockerContext, image), signal);
