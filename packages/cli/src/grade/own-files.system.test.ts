/** Runs `weekend grade` on a student's own files, whose earlier grades decide what it shows. */
import { spawnSync } from 'node:child_process';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Grade } from '@weekend/workshop/grade';
import { checkpointFile } from '@weekend/workshop/stages';
import { copyRepository } from '@weekend/workshop/testing/repository-copy';
import { election } from '@weekend/workshop/testing/submissions';
import { expect, test } from 'vitest';

const workflow = readFileSync(new URL('../student-folder/files/.github/workflows/grade.yml', import.meta.url), 'utf8');

test('an open step shows its output at once, and its report after an edit or in the workflow', () => {
  const cwd = copyRepository();
  const step3 = readFileSync(checkpointFile(election, 3), 'utf8');
  function grade(statement: string, ...args: string[]): string {
    writeFileSync(
      join(cwd, 'exercises/03-election/election.ts'),
      step3.replace('const voteGranted', `${statement} $&`),
    );
    const command = ['packages/cli/bin/weekend.js', 'grade', '--plain', '--seeds=1', ...args];
    return spawnSync(process.execPath, command, { cwd, encoding: 'utf8' }).stdout;
  }

  const reached = grade("console.log('my output');", 'election');
  expect(reached).toMatch(/my output.*Step 3 passed/s);
  expect(reached).not.toContain('Expected:');

  const { milestones }: Grade = JSON.parse(grade('', 'election', '--json'));
  expect(milestones.filter(({ isAttempted }) => isAttempted)).toMatchObject([{ id: 'up-to-date-log' }]);

  const several = grade('', 'election', 'scheduling');
  expect(several.match(/^.*scheduling/gim)).toEqual(['· 12 · Scheduling']);
  expect(several).toMatch(/Scheduling.*Step 4 does not pass yet.*Expected:.*grade election\n$/s);

  rmSync(join(cwd, '.weekend'), { recursive: true });
  const flags = /weekend grade (.*) 2>&1/.exec(workflow)?.[1]?.split(' ') ?? [];
  expect(grade('', ...flags)).toMatch(/^[^✘]*Step 4 does not pass yet[^✘]*Expected:[^✘]*$/);
});
