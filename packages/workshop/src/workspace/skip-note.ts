/** Says whose code runs for a stage that the student has skipped, if their own file passes. */
import { t } from '@weekend/messages/t';
import { weekendCommand } from '@weekend/system/terminal/command-line';
import { passesMainPath } from '../main-path.ts';
import type { Stage } from '../stages.ts';
import { viewStudent } from './student-store.ts';
import { type WorkspacePaths, workspacePaths } from './workspace-paths.ts';

/** Returns the note for a saved grade of the student's own file. */
export function findSkipNote(
  stage: Stage,
  grade: { milestones: readonly { id: string; passed: boolean }[] },
  at: WorkspacePaths = workspacePaths,
): string | undefined {
  if (!passesMainPath(stage, grade.milestones)) return undefined;
  return viewStudent(at).usesReference(stage) ? describeWayBack([stage]) : describeReturn(stage, at);
}

export const describeReturn = (stage: Stage, at: WorkspacePaths): string | undefined =>
  viewStudent(at).hasJustReturned(stage) ? t('skip-ended', { number: stage.number }) : undefined;

export function describeWayBack(skipped: readonly Stage[]): string {
  const numbers = skipped.map(({ number }) => number);
  const command = `${weekendCommand()} catch-up ${numbers.join(' ')} --mine`;
  return t('skip-stays', { numbers: numbers.join(t('lineup-comma')), command });
}
