import { writeFileSync } from 'node:fs';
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
