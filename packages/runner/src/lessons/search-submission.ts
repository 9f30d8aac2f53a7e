/** Starts a child process that searches for the harm of a submission, or of small changes to it. */
import type { Card } from '@weekend/lessons/cards';
import type { Why } from '@weekend/lessons/why';
import { t } from '@weekend/messages/t';
import { UserError } from '@weekend/system/errors';
import { displayPath } from '@weekend/system/paths';
import type { Stage } from '@weekend/workshop/stages';
import type { HarmTask } from '../isolation/events.ts';
import { runSubmission } from '../isolation/run.ts';

type Results = { why: Why; cards: Card[] };

export async function searchSubmission<Task extends HarmTask>(
  stage: Stage,
  file: string,
  task: Task,
  signal?: AbortSignal,
): Promise<Results[Task['kind']]> {
  let result: Why | Card[] | undefined;
  const job = { stage: stage.name, imports: stage.imports, file, harm: task };
  const { ending } = await runSubmission(job, undefined, {
    signal,
    onEvent(event) {
      if (event.kind === 'harm') result = event.result;
    },
  });
  if (ending.kind === 'our-mistake') throw new Error(ending.message);
  if (!result) throw new UserError(t('why-stopped', { file: displayPath(file) }));
  return result as Results[Task['kind']];
}
