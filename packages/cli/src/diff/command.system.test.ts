/** Tests when `weekend diff` ends with the offer to compare with the reference solution. */
import { spawnSync } from 'node:child_process';
import { appendFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { copyRepository } from '@weekend/workshop/testing/repository-copy';
import { expect, test } from 'vitest';

test('only a terminal gets the offer, and only for a solution that the student can open and compare', () => {
  const cwd = copyRepository();
  function diff(isTerminal: boolean, ...args: string[]): string {
    const hook = `--import=data:text/javascript,process.stdout.isTTY=${isTerminal}`;
    const command = [hook, 'packages/cli/bin/weekend.js', 'diff', ...args, '--lang=en'];
    return spawnSync(process.execPath, command, { cwd, encoding: 'utf8' }).stdout;
  }
  const offer = 'To compare with the reference solution, add --against reference.\n';
  expect(diff(true, '03')).toMatch(new RegExp(`is the same as.*\n${offer}$`));
  for (const file of ['03-election/election.ts', '99-own-raft/own-raft.ts'])
    appendFileSync(join(cwd, 'exercises', file), '// edited\n');
  expect(diff(true, '03')).toMatch(new RegExp(`edited.*\n${offer}$`, 's'));

  const others = [diff(false, '03'), diff(true, '03', '--json'), diff(true, '03', '--against=stub'), diff(true, '99')];
  rmSync(join(cwd, 'solutions/03-election/election.ts'));
  for (const output of [...others, diff(true, '03')]) {
    expect(output).toContain('// edited');
    expect(output).not.toContain(offer);
  }
});
