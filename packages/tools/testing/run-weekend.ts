/** Runs the real `weekend` command in the repository. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { root } from '@weekend/system/paths';
import { referenceFile, type Stage } from '@weekend/workshop/stages';

/** Returns the output in English. Throws an error with the output if the exit code is not 0. */
export function runWeekend(...args: string[]): string {
  const command = [join(root, 'packages/cli/bin/weekend.js'), ...args, '--lang', 'en'];
  const { status, stdout, stderr } = spawnSync(process.execPath, command, { cwd: root, encoding: 'utf8' });
  if (status !== 0) throw new Error(`weekend ${args.join(' ')} exited with ${status}:\n${stdout}${stderr}`);
  return stdout;
}

/** Returns the points that the reference solution gets. */
export const gradeReference = (stage: Stage): number =>
  JSON.parse(runWeekend('grade', stage.name, '--submission', referenceFile(stage), '--json')).points.earned;
