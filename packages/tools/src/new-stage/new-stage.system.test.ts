/** Runs `npm run new-stage` in a copy of the repository with its own installation, and uses the new stage. */

import { spawnSync } from 'node:child_process';
import { appendFileSync, cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findCodeBlocks } from '@weekend/book/code-blocks';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { expect, test } from 'vitest';
import { createGitRepository } from '../../testing/git-repository.ts';

const solution = 'solutions/98-unused-name/unused-name.ts';

test('a new stage works without an edit', () => {
  const cwd = join(temporaryFolder(), 'repository');
  createGitRepository(cwd);
  const env = { ...process.env, CI: 'true', WEEKEND_LANG: 'en', INIT_CWD: undefined };
  const run = (program: string, ...args: string[]) => spawnSync(program, args, { cwd, env, encoding: 'utf8' });
  const newStage = () => run('npm', 'run', 'new-stage', '--', '98-unused-name');
  const weekend = (...args: string[]) => run(process.execPath, 'packages/cli/bin/weekend.js', ...args).stdout;

  expect(newStage()).toMatchObject({ status: 0, stdout: expect.stringContaining(solution) });
  expect(run('git', 'diff', '--name-only').stdout).toBe('packages/grading/src/stages.ts\npnpm-lock.yaml\n');
  expect(readFileSync(join(cwd, 'exercises/98-unused-name/.npmrc'), 'utf8')).toMatch(/^yes=false$/m);

  run('git', 'add', '.');
  const before = run('git', 'status', '--short').stdout;
  expect(newStage()).toMatchObject({ status: 2, stderr: expect.stringContaining('already exists') });
  expect(run('git', 'status', '--short').stdout).toBe(before);

  rmSync(join(cwd, 'exercises/98-unused-name/unused-name.ts'));
  expect(newStage()).toMatchObject({ status: 2, stderr: expect.stringContaining('"npm run stubs -- unused-name"') });
  run('npm', 'run', 'stubs', '--', 'unused-name');

  const unwritten = { failure: { kind: 'not-written' } };
  expect(JSON.parse(weekend('grade', '98', '--json'))).toMatchObject({ milestones: [unwritten, unwritten] });

  const mutant = 'solutions/98-unused-name/mutants/retries/only-once.ts';
  expect(weekend('grade', '98', '--submission', mutant, '--lang', 'ja')).toMatch(
    /100 点中 50 点.*still waits for n\d.*`Ping`/s,
  );
  expect(weekend('why', '98', '--submission', mutant)).toContain('The network can lose any message');

  cpSync(join(cwd, solution), join(cwd, 'exercises/98-unused-name/unused-name.ts'));
  expect(weekend('grade', '98')).toMatch(/100 of 100 points.*Next: 01/s);
  expect(weekend('status')).toMatch(/98 · Unused name.*100 of 100 points/);

  cpSync(join(cwd, solution), join(cwd, 'submissions/anna/unused-name.ts'));
  expect(weekend('class', 'grade', 'submissions', '--stage', '98', '--no-docker')).toMatch(/anna +100\b/);

  // From here on, the solution must also pass the three tests of the manual.
  const example = findCodeBlocks(readFileSync(join(cwd, 'docs/ADDING-A-STAGE.md'), 'utf8')).find(({ code }) =>
    code.includes('everyOrder'),
  );
  appendFileSync(
    join(cwd, 'packages/grading/src/suites/98-unused-name/suite.ts'),
    `${example?.code}tests.replies = (...args) => afterCrash(...args) ?? withFaults(...args) ?? inEveryOrder(...args);`,
  );
  const ownTests = run(process.execPath, 'node_modules/vitest/vitest.mjs', 'run', '98-unused-name');
  expect(ownTests).toMatchObject({ status: 0, stdout: expect.stringContaining('6 passed') });
});

test('the commands name a teacher’s mistakes, and keep an earlier release', () => {
  const cwd = join(temporaryFolder(), 'repository');
  createGitRepository(cwd);
  const env = { ...process.env, WEEKEND_LANG: 'en', INIT_CWD: undefined };
  const npm = (script: string, ...args: string[]) =>
    spawnSync('npm', ['run', '--silent', script, '--', ...args], { cwd, env, encoding: 'utf8' });
  const edit = (file: string, before: string | RegExp, after: string): void =>
    writeFileSync(join(cwd, file), readFileSync(join(cwd, file), 'utf8').replace(before, after));
  const reference = 'solutions/10-coordinates/coordinates.ts';

  edit('exercises/03-election/election.ts', 'notWritten(', 'console.log(');
  edit(reference, '// stub: ', '// stub: now ');
  mkdirSync(join(cwd, 'release/create/earlier'), { recursive: true });
  for (const { status, stderr } of [npm('release'), npm('start', 'kit', 'out'), npm('start', 'site', 'out')]) {
    expect(stderr).toMatch(/`npm run stubs`.*coordinates\.ts\.txt/s);
    expect(stderr).not.toMatch(/election\.ts|^ +at /m);
    expect(status).toBe(2);
  }
  expect(['release/create/earlier', 'out'].map((path) => existsSync(join(cwd, path)))).toEqual([true, false]);

  edit(reference, /^ {2}\/\/ step 1\n/m, '');
  expect(npm('stubs', '10').stderr).toContain(`has no "// step N" above it in ${reference}`);

  edit('packages/grading/src/suites/10-coordinates/stage.ts', 'points: {', 'points: { added: 0,');
  const scripts = ['stubs', 'book', 'manual', 'mutants', 'slips', 'release', 'new-stage'];
  for (const result of [...scripts.map((script) => npm(script)), npm('start', 'grade', '10')])
    expect(result).toMatchObject({ status: 2, stderr: expect.stringMatching(/^Cannot .* added has no text.*\n$/) });
});
