/** Tests what the pages of the workbench and the site learn about the course. */
import { loadCourse } from '@weekend/workshop/marks/course';
import { submission } from '@weekend/workshop/testing/submissions';
import { expect, test } from 'vitest';
import { createWorkbenchBackend } from './workbench-backend.ts';

test('the pages get the deadline of the course, but no extension', async () => {
  const rules = 'deadline: 2027-01-15\ntimezone: UTC\nextensions: { ada@example.org: 2027-01-20 }';
  const cards = createWorkbenchBackend(await loadCourse(submission(rules, 'course.yaml'))).stages();
  expect(cards[0]?.deadline).toBe('2027-01-15 (UTC)');
  expect(JSON.stringify(cards)).not.toMatch(/ada@|2027-01-20/);
  expect(createWorkbenchBackend().stages()[0]?.deadline).toBeUndefined();
});
