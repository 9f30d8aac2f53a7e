/** Starts a child process that repeats one failed milestone, for a debugger or for an exported test. */
import { t } from '@weekend/messages/t';
import { UserError } from '@weekend/system/errors';
import { referenceFile } from '@weekend/workshop/stages';
import type { GradeRequest } from '../grade/grade-submission.ts';
import type { ChildEvent, DebugTask } from '../isolation/events.ts';
import { runSubmission } from '../isolation/run.ts';
import type { Example } from './find-example.ts';

export type DebugRequest = GradeRequest & { milestone: string };

/** Waits for a debugger, and resolves after the run. Returns false if the port could not be opened. */
export async function inspectFailure(
  request: DebugRequest,
  options: { port: number; wholeMilestone: boolean },
  onListening: (url: string) => void,
): Promise<boolean> {
  let hasListened = false;
  await runTask(request, { kind: 'inspect', ...options }, (event) => {
    if (event.kind !== 'debugger') return;
    hasListened = true;
    onListening(event.url);
  });
  return hasListened;
}

/** Returns a call of the failing run in which the student's function differs from the reference solution, if there is one. */
export async function exampleOfFailure(request: DebugRequest): Promise<Example | undefined> {
  let example: Example | undefined;
  await runTask(request, { kind: 'example', reference: referenceFile(request.stage) }, (event) => {
    if (event.kind === 'example') example = event.example;
  });
  return example;
}

async function runTask(request: DebugRequest, debug: DebugTask, onEvent: (event: ChildEvent) => void): Promise<void> {
  const { stage, file, milestone, randomOptions, otherStages, limits } = request;
  const job = { stage: stage.name, imports: stage.imports, file, milestone, randomOptions, otherStages, debug };
  const { ending } = await runSubmission(job, limits, { onEvent });
  if (ending.kind === 'our-mistake') throw new Error(ending.message);
  if (ending.kind === 'refused') throw new UserError(t('debug-no-failure'));
}
