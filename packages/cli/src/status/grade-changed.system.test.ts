import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeFileAtomic } from '@weekend/system/files/atomic-file';
import { checkpointFile } from '@weekend/workshop/stages';
import { copyRepository } from '@weekend/workshop/testing/repository-copy';
import { election, referenceText, unwritten } from '@weekend/workshop/testing/submissions';
import { createTestWorkspace } from '@weekend/workshop/testing/test-workspace';
import { findUngraded, readStageStatuses } from '@weekend/workshop/workspace/stage-progress';
import { expect, test } from 'vitest';
import { gradeChanged } from './grade-changed.ts';

test('a file from another computer is graded once, and again after it has changed', async () => {
  const at = createTestWorkspace();
  const pointsAfter = async (text: string): Promise<number | undefined> => {
    writeFileSync(at.studentFile(election), text);
    expect(await gradeChanged(at)).toEqual([]);
    return readStageStatuses(at).find(({ stage }) => stage === election)?.points.earned;
  };
  expect(await pointsAfter(referenceText)).toBe(100);
  writeFileSync(at.studentFile(election), referenceText.replaceAll('\n', '\r\n'));
  expect(findUngraded(at)).toEqual([]);
  expect(await pointsAfter(unwritten)).toBe(0);
});

test('a grade that cannot be saved is reported as missing', async () => {
  const at = createTestWorkspace();
  writeFileSync(at.home, '');
  writeFileSync(at.studentFile(election), unwritten);
  expect(await gradeChanged(at)).toEqual([expect.stringContaining('election is not graded yet')]);
});

test('`status` grades again after a change of a check, and after a release without a hash of the tests', () => {
  const folder = copyRepository();
  function edit(path: string, change: (text: string) => string): void {
    writeFileAtomic(join(folder, path), change(readFileSync(join(folder, path), 'utf8')));
  }
  function readStatus(): { hasGraded: boolean; passed: boolean } {
    const args = ['packages/cli/bin/weekend.js', 'status', '--json'];
    const { stdout, stderr } = spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' });
    const { milestones } = JSON.parse(stdout).stages.find(({ stage }: { stage: string }) => stage === 'election');
    return { hasGraded: stderr.includes('election'), passed: milestones[0].state === 'passed' };
  }

  edit('exercises/03-election/election.ts', () => readFileSync(checkpointFile(election, 1), 'utf8'));
  expect(readStatus()).toEqual({ hasGraded: true, passed: true });
  edit('packages/grading/src/suites/03-election/texts/en.ts', (text) => `${text}// Another hint\n`);
  expect(readStatus()).toEqual({ hasGraded: false, passed: true });
  edit('.weekend/progress.json', (text) =>
    JSON.stringify(JSON.parse(text, (key, value) => (key === 'testsHash' ? undefined : value))),
  );
  expect(readStatus()).toEqual({ hasGraded: true, passed: true });
  edit('packages/grading/src/suites/03-election/milestones/newer-term.ts', (text) =>
    text.replace('votedFor === null', 'false'),
  );
  expect(readStatus()).toEqual({ hasGraded: true, passed: false });
});
