/**
 * Finds the cause of a failure: runs the failing milestone again with the reference solution for one stage, or for one handler.
 * If the run then passes, that part caused the failure.
 */

import { t } from '@weekend/messages/t';
import { type GradeRequest, gradeSubmission } from '@weekend/runner/grade/grade-submission';
import { isSameFile } from '@weekend/workshop/paths';
import { findStage, referenceFile } from '@weekend/workshop/stages';
import { wrapText } from '@weekend/workshop/terminal/text';

export interface Blame {
  /** The stages that cause the failure: if one of them is replaced by its reference solution, the run passes. */
  stages: string[];
  /**
   * The handlers of the graded stage that cause the failure: if one of them is replaced by the reference solution, the run passes.
   */
  handlers: string[];
}

/**
 * The number of seeds to try. With another solution for a stage, the same seed leads to a different run, which can pass
 * by chance.
 */
const seeds = 100;

export async function blameFor(request: GradeRequest & { milestone: string }, seed: number): Promise<Blame> {
  const { stage, otherStages = {} } = request;
  const passesWith = async (changes: Partial<GradeRequest>): Promise<boolean> => {
    const grade = await gradeSubmission({
      ...request,
      ...changes,
      randomOptions: { seed, seeds },
      trace: false,
      lines: false,
    });
    return grade.passed;
  };
  const stages: string[] = [];
  if (await passesWith({ file: referenceFile(stage) })) stages.push(stage.name);
  for (const [name, file] of Object.entries(otherStages)) {
    const reference = referenceFile(findStage(name, t('do-run', { command: 'replay' })));
    if (!isSameFile(file, reference) && (await passesWith({ otherStages: { ...otherStages, [name]: reference } })))
      stages.push(name);
  }
  const handlers: string[] = [];
  if (stages.includes(stage.name))
    for (const handler of stage.handlers)
      if (await passesWith({ heal: { handler, file: referenceFile(stage) } })) handlers.push(handler);
  return { stages, handlers };
}

export function blameLines({ stages, handlers }: Blame): string[] {
  const label = `${t('blame')}  `;
  if (stages.length === 0) return wrapText(t('blame-nobody'), label);
  const who = t('blame-stages', { stages: stages.join(t('blame-or-of')) });
  return wrapText(`${who} ${formatHandlers(handlers)}`, label);
}

function formatHandlers(handlers: readonly string[]): string {
  const [handler, ...otherHandlers] = handlers;
  if (handler === undefined) return t('blame-no-handler');
  if (otherHandlers.length === 0) return t('blame-one-handler', { handler });
  return t('blame-each-handler', { handlers: handlers.join(', ') });
}
