/** Prepares the interviews of a class with one correct file and one that tries to write to the disk. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { referenceText } from '@weekend/workshop/testing/submissions';
import { weekend } from '@weekend/workshop/testing/weekend';
import { expect } from 'vitest';
import { handInElection } from './class-command.ts';
import { gradeWithPoints } from './grades.ts';
import { markFolder } from './mark-folder.ts';

export async function checkInterviews(...options: string[]): Promise<void> {
  const root = temporaryFolder();
  const [folder, written] = [join(root, 'class'), join(root, 'written')];
  const writes = `import { writeFileSync } from 'node:fs';\nwriteFileSync(${JSON.stringify(written)}, '');`;
  handInElection(folder, 'ada', `${referenceText}// passes: 10`);
  handInElection(folder, 'eve', `${writes}\nexport const election = { passes: 1, own() { return '<script>'; } };`);
  const { report } = await markFolder(folder, {});
  // This grader records no failures, so the second student gets one here.
  const [ada, eve] = report.students;
  const stages = [{ stage: 'election', kind: 'graded', seed: 1, grade: gradeWithPoints('eve.ts', 10) }];
  writeFileSync(join(root, 'class-graded/class.json'), JSON.stringify({ students: [ada, { ...eve, stages }] }));
  const { code, stderr } = await weekend('class', 'interview', folder, ...options);
  expect([code, existsSync(written)], stderr).toEqual([0, false]);
  const read = (name: string): string => readFileSync(join(root, 'class-graded/interviews', name), 'utf8');
  expect(read('1-ada.html').match(/Explain your function|What can go wrong now/g), stderr).toHaveLength(3);
  expect(read('1-ada.html').match(/The changed line matters here/g)).toHaveLength(2);
  expect(read('2-eve.html')).toMatch(/10 of 100.*Your file fails.*eve.ts threw/s);
  expect(read('1-ada.html')).not.toContain('§5.2');
  expect(read('2-eve.html')).toMatch(/&lt;script&gt;.*did not finish/s);
}
