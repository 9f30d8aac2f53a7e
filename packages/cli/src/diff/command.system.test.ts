/** Tests what `weekend diff` offers and says about the reference solution. */
import { execFileSync, spawnSync } from 'node:child_process';
import { appendFileSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { compareFunctions, describeComparison } from '@weekend/workshop/comparison/compare';
import { findStage, referenceFile } from '@weekend/workshop/stages';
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

test('`diff` and `catch-up` promise no solution for a step that the reference leaves out', () => {
  const headingOf = (name: string) => {
    const stage = findStage(name);
    const text = readFileSync(referenceFile(stage), 'utf8');
    return describeComparison(compareFunctions(stage, referenceFile(stage), text, {}) ?? expect.fail())[0];
  };
  expect(headingOf('99')).toContain('has no code for step 10');
  expect(headingOf('04')).toContain('the full solution');

  const cwd = copyRepository();
  const output = execFileSync(process.execPath, ['packages/cli/bin/weekend.js', 'catch-up', '03', '99'], { cwd });
  expect(`${output}`).toMatch(/election +the reference solution.*own-raft +no file/s);
});
