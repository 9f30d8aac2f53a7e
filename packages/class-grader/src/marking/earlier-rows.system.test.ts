/** Tests that a late student changes nothing for their classmates. */
import { rmSync } from 'node:fs';
import { expect, test } from 'vitest';
import { createSmallClass, solution } from '../../testing/small-class.ts';
import type { ClassReport } from '../report/document.ts';

const pagesOf = ({ students }: ClassReport): unknown[] => students.map(({ page }) => page);

test.for([
  ['ben/', 'ada/'],
  ['wangwei_4102_902_', 'wangwei_4101_901_'],
  ['Jo Lee_2_assignsubmission_file/', 'Jo Lee_1_assignsubmission_file/'],
  ['Raft_1_ben_attempt_2026-12-18-10-30-00_', 'Raft_1_ada_attempt_2026-12-19-10-30-00_'],
  ['ada - ', 'Ada/'],
])('%s keeps its page and its grade when %s comes and goes', async ([first, late]) => {
  const { write, run, result } = createSmallClass(['3']);
  write(`class/${first}election.ts`, solution(1));
  const [page] = pagesOf((await run()).report);
  write(`class/${late}election.ts`, solution(2));
  const { report } = await run();
  expect(report.students.find(({ points }) => points?.earned === 10)?.page).toBe(page);
  expect([pagesOf(report).sort(), report.changes]).toEqual([[page, expect.stringMatching(/^2-/)], []]);
  rmSync(result(`../class/${`${late}election.ts`.split('/')[0]}`), { recursive: true });
  expect((await run()).report).toMatchObject({
    students: [{ page }],
    changes: [expect.stringContaining('20 of 100 in the last run, now no grade')],
  });
});

test('another student of the same name does not inherit a page', async () => {
  const { write, run } = createSmallClass(['3']);
  const file = write('class/wangwei_4101_901_election.ts', solution(1));
  await run();
  rmSync(file);
  write('class/wangwei_4102_902_election.ts', solution(1));
  expect((await run()).report).toMatchObject({
    students: [{ page: '2-wangwei.html' }],
    changes: [expect.stringContaining('now no grade')],
  });
});

test.for([undefined, '../../own.html'])('with the stored page %s, the names are those of 0.16.0', async (page) => {
  const { write, run } = createSmallClass(['3']);
  for (const name of ['hall_4103_903', 'wangwei_4102_902']) write(`class/${name}_election.ts`, solution(1));
  const { report: last } = await run();
  const students = last.students.map((row) => ({ ...row, page, handIn: undefined }));
  write('class-graded/class.json', JSON.stringify({ ...last, students }));
  write('class/wangwei_4101_901_election.ts', solution(2));
  const { report } = await run();
  expect([pagesOf(report), report.changes]).toEqual([['1-hall.html', '3-wangwei-4101-.html', '2-wangwei.html'], []]);
});
