/** Tests the pages that show similar hand-ins side by side. */
import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { election, referenceText } from '@weekend/workshop/testing/submissions';
import { expect, test } from 'vitest';
import { handInElection } from '../../testing/class-command.ts';
import { gradeWithPoints } from '../../testing/grades.ts';
import { readClassFolder } from '../collect/students.ts';
import { collectClass } from '../collect/submission.ts';
import { gradeClass } from '../grade-class.ts';
import { writeReports } from '../report/write.ts';

const own = readFileSync(join(import.meta.dirname, '../../testing/main-path-files/election-a.txt'), 'utf8');
const extra = 'export class OnlyBen { static { do { debugger; } while (0); } }';
const copy = `${own.replaceAll(/\bstate\b/g, 'node')}\n// </pre><script>alert(1)</script>\n${extra}\n`;

async function report(files: Record<string, string>, out = temporaryFolder(), teams: Record<string, string> = {}) {
  const folder = temporaryFolder();
  for (const [student, text] of Object.entries(files)) handInElection(folder, student, text);
  const collected = await collectClass((await readClassFolder(folder)).students, [election], out);
  const graded = await gradeClass({
    release: '1.0.0',
    submissions: collected.map((each) => ({ ...each, ...(teams[each.student] && { team: teams[each.student] }) })),
    out,
    stages: [election],
    jobs: 1,
    grader: async ({ file }) => gradeWithPoints(file, 10),
    signal: new AbortController().signal,
    printLine: () => {},
  });
  await writeReports(graded, graded, 'class', { out });
  const read = (file: string): string => readFileSync(join(out, file), 'utf8');
  return { out, read, links: read('class.html').match(/comparisons\/similar-[^"]+/g) ?? [] };
}

const markedIn = (page: string): string =>
  [...page.matchAll(/<mark>(.*?)<\/mark>/g)].map(([, line = '']) => line.replaceAll(/<.*?>/g, '')).join('\n');

test('a pair links to both files as text, with the shared lines marked', async () => {
  const { read, links } = await report({ ada: own, ben: copy, cy: referenceText });
  expect(links).toEqual(['comparisons/similar-election-3.html', 'comparisons/similar-election-1-2.html']);
  const page = read('comparisons/similar-election-1-2.html');
  expect(page).toMatch(/<th>ada<\/th><th>ben<\/th>.*&lt;script&gt;.*OnlyBen/s);
  expect(page).not.toContain('<script');
  expect(markedIn(page)).toMatch(/state\.currentTerm.*node\.currentTerm/s);
  expect(markedIn(page)).not.toMatch(/import |alert|notWritten/);
  expect(read('comparisons/similar-election-3.html')).toContain('<th>cy</th><th>reference solution</th>');
  expect(markedIn(read('comparisons/similar-election-3.html'))).toContain('currentTerm');
});

test('a student gets back neither the page nor the name of a classmate', async () => {
  const { out, read, links } = await report({ adalbert: own, benedict: copy });
  expect(links).toHaveLength(1);
  expect(readdirSync(join(out, 'students'))).toEqual(['1-adalbert.html', '2-benedict.html']);
  expect(read('students/1-adalbert.html') + read('mistakes.html')).not.toMatch(/benedict|similar-/);
});

test('a group shows each of its students, and a team appears once', async () => {
  const files = { ada: own, ben: own, cy: own, dan: own };
  const { read, links } = await report(files, temporaryFolder(), { cy: 'owls', dan: 'owls' });
  const page = read(links[0] ?? '');
  expect(page.match(/<th>\w+<\/th><th>\w+<\/th>/g)).toEqual(['<th>ada</th><th>ben</th>', '<th>ada</th><th>owls</th>']);
  expect(page.match(/<pre class="code">/g)).toHaveLength(4);
});

test('the next run deletes the page of a pair that is no longer listed, but not the mentor’s copy', async () => {
  const { out, links } = await report({ ada: own, ben: copy });
  cpSync(join(out, links[0] ?? ''), join(out, 'comparisons/similar-election-1-2-kept.html'));
  await report({ ada: own, ben: 'export const election = {};' }, out);
  expect(readdirSync(join(out, 'comparisons'))).toEqual(['1-ada.html', '2-ben.html', 'similar-election-1-2-kept.html']);
});
