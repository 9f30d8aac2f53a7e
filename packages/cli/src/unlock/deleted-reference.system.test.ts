/** Tests what the commands say after a student has deleted a reference solution. */
import { spawnSync } from 'node:child_process';
import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { copyRepository } from '@weekend/workshop/testing/repository-copy';
import { expect, test } from 'vitest';

/** Returns a function that runs a command in a clone without this path. The student has reached step 3 of stage 03. */
function cloneWithout(path: string): (command: string) => { status: number | null; stderr: string } {
  const cwd = copyRepository();
  cpSync(join(cwd, 'solutions/03-election/checkpoints/step-2.ts'), join(cwd, 'exercises/03-election/election.ts'));
  cpSync(join(cwd, 'solutions/12-scheduling/scheduling.ts'), join(cwd, 'exercises/12-scheduling/scheduling.ts'));
  rmSync(join(cwd, path), { recursive: true });
  const env = { ...process.env, WEEKEND_LANG: 'en' };
  return (command) =>
    spawnSync(process.execPath, ['packages/cli/bin/weekend.js', ...command.split(' ')], { cwd, env, encoding: 'utf8' });
}

const refusal = (path: string) => ({ status: 2, stderr: expect.stringContaining(`"git restore ${path}"`) });

test('each command that needs a solution says how to restore it', { timeout: 300_000 }, () => {
  const weekend = cloneWithout('solutions');
  const commands = [
    'unlock 03 --yes',
    'diff 03 --against reference',
    'catch-up 03',
    'why 03',
    'replay 03 --blame',
    'try 12',
    'bench grade 03',
    'cluster scenario steady --lineup reference',
  ];
  for (const command of commands) expect(weekend(command), command).toMatchObject(refusal('solutions'));
});

test('only the deleted path is restored, and other commands and errors stay as they are', { timeout: 300_000 }, () => {
  const file = 'solutions/03-election/election.ts';
  const weekend = cloneWithout(file);
  expect(weekend('grade 03 --lineup reference')).toMatchObject(refusal(file));
  expect(weekend('grade 03 --milestone newer-term').status).toBe(0);
  expect(weekend('unlock 04').status).toBe(0);
  expect(weekend('grade 03 --submission solutions/03-election/typo.ts').stderr).toContain('typo.ts does not exist');
});
