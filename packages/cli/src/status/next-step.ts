/** Finds what a student does next in a stage. */
import { furtherHandlers, isGoingFurther } from '@weekend/workshop/main-path';
import { displayPath } from '@weekend/workshop/paths';
import { type Stage, stubFile } from '@weekend/workshop/stages';
import { taskFile } from '@weekend/workshop/task';
import { weekendCommand } from '@weekend/workshop/terminal/command-line';
import { readTextIfExists } from '@weekend/workshop/workspace/atomic-file';
import { firstFailedMilestone, type StageStatus } from '@weekend/workshop/workspace/stage-progress';
import { workspacePaths } from '@weekend/workshop/workspace/workspace-paths';

/** The stage to work on, with its stub and its task. */
export interface NextStep {
  stage: string;
  stub: string;
  /** The line of the first function that is not written yet. */
  line?: number;
  readme: string;
  command: string;
  milestone?: { id: string; title: string; rule: string };
}

export function findNextStep(status: StageStatus): NextStep {
  const { stage } = status;
  const milestone = firstFailedMilestone(status);
  const skipped = milestone && isGoingFurther(stage, milestone.id) ? [] : furtherHandlers(stage);
  const line = firstUnwrittenLine(stage, skipped);
  return {
    stage: stage.name,
    stub: displayPath(stubFile(stage)),
    ...(line === undefined ? {} : { line }),
    readme: taskFile(stage),
    command: `${weekendCommand()} watch ${stage.name}`,
    ...(milestone ? { milestone: { id: milestone.id, title: milestone.title, rule: milestone.rule } } : {}),
  };
}

/** Returns the line number of the first call of `notWritten` outside the `skipped` functions. The first line is 1. */
function firstUnwrittenLine(stage: Stage, skipped: readonly string[]): number | undefined {
  const lines = (readTextIfExists(workspacePaths.studentFile(stage)) ?? '').split('\n');
  const isSkipped = (line: string): boolean => skipped.includes(/notWritten\(.(\w+)/.exec(line)?.[1] ?? '');
  const index = lines.findIndex(
    (line) => line.includes('notWritten(') && !/^\s*(\*|\/)/.test(line) && !isSkipped(line),
  );
  return index < 0 ? undefined : index + 1;
}
