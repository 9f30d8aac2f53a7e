/** Reads and grades the mistakes in a stage's `slips.yaml`. Each one is a small edit of a checkpoint. */
import { existsSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { gradeSubmission } from '@weekend/runner/grade/grade-submission';
import type { Grade } from '@weekend/workshop/grade';
import { checkpointFile, referenceFile, type Stage } from '@weekend/workshop/stages';
import { parse } from 'yaml';

export interface Slip {
  name: string;
  step: number;
  /** A passage that the step's checkpoint contains once. Indentation and comments do not matter. */
  replace: string;
  with: string;
}

export function readSlips(stage: Stage): Slip[] {
  const file = join(dirname(referenceFile(stage)), 'slips.yaml');
  const slips: Record<string, Omit<Slip, 'name'>> = existsSync(file) ? parse(readFileSync(file, 'utf8')) : {};
  return Object.entries(slips).map(([name, slip]) => ({ name, ...slip }));
}

/** Grades the slip as `grade --submission` does, with the compiler and the search for the faulty function. */
export async function gradeSlip(stage: Stage, slip: Slip): Promise<Grade> {
  const text = editCheckpoint(stage, slip);
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'weekend-slip-')));
  const file = join(folder, `${stage.name}.ts`);
  try {
    writeFileSync(file, text);
    return await gradeSubmission({ stage, file });
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function editCheckpoint(stage: Stage, slip: Slip): string {
  const lines = slip.replace.split('\n').map((line) => line.trim().replaceAll(/\W/g, '\\$&'));
  // A student's file does not have the checkpoint's reasons, and a reason could describe the code that the slip replaces.
  const code = readFileSync(checkpointFile(stage, slip.step), 'utf8').replaceAll(/^ *\/\/.*\n/gm, '');
  const parts = code.split(new RegExp(lines.join('\\s+')));
  if (parts.length !== 2)
    throw new Error(`Cannot make the slip ${slip.name}: its checkpoint has the passage ${parts.length - 1} times.`);
  return parts.join(slip.with);
}
