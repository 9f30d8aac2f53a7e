/** Tests that `watch`, `grade` and `status` agree about an exercise that is a symbolic link. */
import { spawn, spawnSync } from 'node:child_process';
import { readFileSync, renameSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { checkpointFile, findStage } from '@weekend/workshop/stages';
import { copyRepository } from '@weekend/workshop/testing/repository-copy';
import { expect, onTestFinished, test } from 'vitest';

const bin = 'packages/cli/bin/weekend.js';
const refusal = /election\.ts\s+is\s+a\s+symbolic\s+link\.\s+Expected:\s+the\s+file\s+itself/;
const checkpoint = readFileSync(checkpointFile(findStage('election'), 2), 'utf8');
const textWith = (mark: string): string =>
  checkpoint.replace('state.currentTerm = term;', `throw new Error('${mark}');`);

test('in a linked course folder, a linked file is refused, and the file that replaces it is graded', {
  timeout: 300_000,
}, async () => {
  const outside = temporaryFolder();
  const [cwd, target] = [join(outside, 'course'), join(outside, 'election.ts')];
  symlinkSync(copyRepository(), cwd, 'junction');
  const file = join(cwd, 'exercises/03-election/election.ts');
  function replaceWith(create: (path: string) => void): void {
    create(`${file}.new`);
    renameSync(`${file}.new`, file);
  }
  const run = (...args: string[]) =>
    spawnSync(process.execPath, [bin, ...args, '--lang=en'], { cwd, encoding: 'utf8' });
  writeFileSync(target, textWith('target-text'));
  replaceWith((path) => symlinkSync(target, path));
  expect(run('grade', '03').stderr).toMatch(refusal);
  expect(run('status').output.join()).toMatch(refusal);

  const watch = spawn(process.execPath, [bin, 'watch', '03', '--lang=en'], {
    cwd,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  onTestFinished(() => void watch.kill('SIGKILL'));
  let output = '';
  watch.stdout.on('data', (text) => (output += text));
  async function expectOutput(expected: RegExp): Promise<void> {
    await expect.poll(() => output, { timeout: 90_000 }).toMatch(expected);
    output = '';
  }
  await expectOutput(refusal);
  replaceWith((path) => writeFileSync(path, textWith('target-text')));
  await expectOutput(/target-text/);
  replaceWith((path) => symlinkSync(target, path));
  await expectOutput(refusal);
  replaceWith((path) => writeFileSync(path, textWith('new-text')));
  await expectOutput(/new-text/);
  expect(run('grade', '03').stdout).toContain('new-text');
});
