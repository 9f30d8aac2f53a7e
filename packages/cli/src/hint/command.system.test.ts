import { spawnSync } from 'node:child_process';
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { checkpointFile, findStage } from '@weekend/workshop/stages';
import { copyRepository } from '@weekend/workshop/testing/repository-copy';
import { expect, test } from 'vitest';

test('`hint` grades a changed file once, and explains the step that it has reached', () => {
  const folder = copyRepository();
  const write = (step: number): void =>
    copyFileSync(checkpointFile(findStage('election'), step), join(folder, 'exercises/03-election/election.ts'));
  function askForHint(...words: string[]): { milestone: string; hasGraded: boolean } {
    const args = ['packages/cli/bin/weekend.js', 'hint', ...words, '--json'];
    const { stdout, stderr } = spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' });
    return { milestone: JSON.parse(stdout).milestone, hasGraded: stderr.includes('election') };
  }

  write(2);
  expect(askForHint('concurrency')).toEqual({ milestone: 'one-after-another', hasGraded: false });
  expect(askForHint()).toEqual({ milestone: 'one-vote-a-term', hasGraded: true });
  expect(askForHint()).toEqual({ milestone: 'one-vote-a-term', hasGraded: false });
  write(4);
  expect(askForHint('election')).toEqual({ milestone: 'majority', hasGraded: true });
});

test('`hint` names an endless loop or a syntax error, and uses up no hint of a milestone', () => {
  const folder = copyRepository();
  const right = readFileSync(checkpointFile(findStage('election'), 2), 'utf8');
  function hintFor(text: string, ...words: string[]): string {
    writeFileSync(join(folder, 'exercises/03-election/election.ts'), text);
    const args = ['packages/cli/bin/weekend.js', 'hint', ...words, '--lang', 'en'];
    return spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' }).stdout;
  }

  const looping = right.replace(/^ {2}onElectionTimeout\(.*\{$/m, '$& while (true) {}');
  const forLoop = hintFor(looping);
  expect(forLoop).toMatch(/election\.ts:\d+:\d+\sin\sonElectionTimeout.*Look for a loop/s);
  expect(forLoop).not.toContain('onNewerTerm');
  expect(hintFor(`${right}const = ;`)).toMatch(/does not compile.*election\.ts:\d+:\d+/s);
  expect(JSON.parse(hintFor(right, 'election', 'newer-term', '--json'))).toMatchObject({ step: 1 });
});
