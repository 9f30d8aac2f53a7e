/** Tests which files of a course a student's folder gets. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { loadCourse } from '@weekend/workshop/marks/course';
import { submission } from '@weekend/workshop/testing/submissions';
import { expect, test } from 'vitest';
import { writeCourseFiles } from './write-student-folder.ts';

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
