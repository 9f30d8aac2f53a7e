/** Tests which files of a course a student's folder gets. */
import { readdirSync } from 'node:fs';
import { loadCourse } from '@weekend/workshop/marks/course';
import { submission, temporaryFolder } from '@weekend/workshop/testing/submissions';
import { expect, test } from 'vitest';
import { writeCourseFiles } from './write-student-folder.ts';

test.for([
  ['agents-md: true', ['AGENTS.md', 'course.yaml']],
  ['scale: 20', ['course.yaml']],
] as const)('the rules "%s" give the files %j', async ([rules, files]) => {
  const folder = temporaryFolder();
  writeCourseFiles(folder, await loadCourse(submission(rules, 'course.yml')));
  expect(readdirSync(folder).sort()).toEqual(files);
});
