/** Grades a submission with judge and sandbox in one container. Only the type check runs on this machine. */
import { dirname } from 'node:path';
import { toFileUrl } from '@weekend/runner/isolation/restrictions/restrictions';
import type { SubmissionGrader } from '../graders.ts';
import { checkTypes, gradeOf, NotGraded } from '../judge-submission.ts';
import type { ObservedJob } from '../run-isolated.ts';
import { commonNodeFlags, judgeFolder } from '../sandbox/programs.ts';
import { unpackResult } from './result.ts';
import { scratchFolder, unpackedFolder } from './swarm-job.ts';

/** The container runs as root, but only with the capabilities to change its user and to end processes of other users. */
export const taskContainer = {
  nodeArguments: [...commonNodeFlags, `${judgeFolder}/packages/class-grader/src/swarm/swarm-task.ts`],
  capabilities: ['CAP_SETUID', 'CAP_SETGID', 'CAP_KILL'],
  scratch: {
    Type: 'tmpfs' as const,
    Source: '',
    Target: scratchFolder,
    TmpfsOptions: { SizeBytes: 32 * 2 ** 20, Mode: 0o755 },
  },
  memoryBytes: 2 * 2 ** 30,
  processes: 128,
};

/** Creates a grader. `runTask` runs the container and returns what it printed. */
export const remoteGrader =
  (runTask: (job: ObservedJob, signal: AbortSignal) => Promise<string>): SubmissionGrader =>
  async (job, signal) => {
    const startTime = performance.now();
    const [compiled, printed] = await Promise.all([checkTypes(job, signal), runTask(job, signal)]);
    const output = unpackResult(printed);
    if (output === undefined) throw new NotGraded('the output of the container is incomplete');
    const run = JSON.parse(output.replaceAll(`file://${unpackedFolder}/`, () => `${toFileUrl(dirname(job.file))}/`));
    return gradeOf(job, compiled, run, Math.round(performance.now() - startTime));
  };
