/** Reads the first screen of `watch` after a slip in a begun step. */
import { readFileSync } from 'node:fs';
import { firstScreen } from '@weekend/cli/first-screen';
import { gradeSubmission } from '@weekend/runner/grade/grade-submission';
import { checkpointFile } from '@weekend/workshop/stages';
import { readTask } from '@weekend/workshop/task';
import { workspacePaths } from '@weekend/workshop/workspace/workspace-paths';
import { withFile } from '../src/slips/judge-slip.ts';
import type { Slip } from '../src/slips/list-slips.ts';

interface Screens {
  name: string;
  /** The windows of 80 columns, by their rows. */
  windows: Record<24 | 14, string[]>;
  namesStep: boolean;
  /** Whether the changed line is in view at 80×24. For a deleted line, a line beside it counts. */
  showsLine: boolean;
}

export async function readScreens(slip: Slip): Promise<Screens> {
  const { stage, name, step, linesToShow } = slip;
  const { steps } = readTask(stage);
  const text = step > 1 ? readFileSync(checkpointFile(stage, step - 1), 'utf8') : workspacePaths.originalStub(stage);
  const start = { steps, step, text, latest: text };
  const windows = await withFile(slip, async (file) => {
    const grade = await gradeSubmission({ stage, file, start });
    const windowOf = (rows: number): string[] => firstScreen(stage, file, grade, steps[step - 1]?.milestones[0], rows);
    return { 24: windowOf(24), 14: windowOf(14) };
  });
  const isChanged = (row: string): boolean =>
    linesToShow.includes(Number(/^[… ](?=.{5}[+ ] )[ (]*(\d+)\)?[+ ] /.exec(row)?.[1]));
  // Events have numbers too.
  const showsLine = (rows: string[]): boolean =>
    rows.some(
      (row, i) => isChanged(row) && rows.slice(0, i).some((above) => /lines (that ran|of .* ran|ran in)/.test(above)),
    );
  const namesStep = Object.values(windows).every(([heading]) => heading?.includes(`step ${step} of`));
  return { name, windows, namesStep, showsLine: showsLine(windows[24]) };
}
