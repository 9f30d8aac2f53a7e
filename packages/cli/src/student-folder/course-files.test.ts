/** Tests which files of a course a student's folder gets. */
import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { loadCourse } from '@weekend/workshop/marks/course';
import { stages } from '@weekend/workshop/stages';
import { submission } from '@weekend/workshop/testing/submissions';
import { expect, test } from 'vitest';
import { addReadableReferences } from './seal.ts';
import { formatStarterReaders, writeCourseFiles } from './write-student-folder.ts';

test.for([
  ['agents-md: true', ['AGENTS.md', 'README.ja.md', 'README.md', 'course.yaml']],
  ['scale: 20', ['README.ja.md', 'README.md', 'course.yaml']],
] as const)('the rules "%s" give the files %j', async ([rules, files]) => {
  const folder = temporaryFolder();
  writeCourseFiles(folder, await loadCourse(submission(rules, 'course.yml')));
  expect(readdirSync(folder).sort()).toEqual(files);
});

test.for([
  ['README.md', /Required.*03 · .*12 · .*best 1.*09 · .*07 · .*Extras.*01 · /s],
  ['README.ja.md', /必修.*03-election\/README\.ja\.md.*12 · .*上位 1.*09 · .*07 · .*任意.*01 · /s],
] as const)('%s lists the course, and begins with its first stage', async ([name, lists]) => {
  const folder = temporaryFolder();
  writeCourseFiles(
    folder,
    await loadCourse(submission('stages: [12, 3]\nbest: { count: 1, of: [7, 9] }', 'course.yml')),
  );
  const readme = readFileSync(join(folder, name), 'utf8');
  expect(readme).toMatch(lists);
  expect(readme).toContain('(exercises/03-election/election.ts)');
  expect(readme).not.toMatch(/concurrency\.ts|catch-up|<!--/);
});

test.for([
  [undefined, [], 'can open all'],
  ['stages: 3\nunlock: true', [], 'can open all'],
  ['stages: 3\nbest: { count: 1, of: [7, 9] }', stages.map(({ name }) => name), 'all are locked'],
] as const)('with the rules %j, a starter has no readable copy of %j, and says so', async ([rules, locked, line]) => {
  const course = rules && (await loadCourse(submission(rules, 'course.yml')));
  const folder = temporaryFolder();
  mkdirSync(join(folder, 'solutions'));
  addReadableReferences(folder, course);
  const copies = readdirSync(join(folder, 'solutions/.readable'));
  expect(stages.map(({ name }) => name).filter((name) => !copies.includes(name))).toEqual(locked);
  expect(formatStarterReaders(course)).toContain(line);
});
