import { spawnSync } from 'node:child_process';
import { copyFileSync } from 'node:fs';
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
