/** Finds the link to a failing run in a running workbench. */
import { playgroundLink } from '@weekend/workbench/grades/playground-link';
import { runningWorkbench } from '@weekend/workbench/running';
import type { Grade, Result } from '@weekend/workshop/grade';
import { displayPath, root } from '@weekend/workshop/paths';
import { type Stage, stubFile } from '@weekend/workshop/stages';

/** Returns a link if a workbench is running. Only for the student's own file, because the playground uses that file. */
export function findPlaygroundLink(grade: Grade, stage: Stage, result: Result): string | undefined {
  const link = grade.submission === displayPath(stubFile(stage)) ? playgroundLink(stage, result) : undefined;
  const origin = link && runningWorkbench(root);
  return origin && `${origin}${link}`;
}
