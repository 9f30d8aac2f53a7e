/** Checks of the book's page. The site's tests call them, so that the site is built only once. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import type { visitSite } from './learner.ts';

/** Checks that the site has no page for mentors, and that the address of such a page says where it is. */
export async function checkMentorPages(
  { server, page }: Awaited<ReturnType<typeof visitSite>>,
  site: string,
): Promise<void> {
  const books = globSync(join(site, 'assets/data-*/book/*.json')).map((path) => readFileSync(path, 'utf8'));
  expect(books.map((text) => text.includes('"id":"mentor-'))).toEqual([false, false]);
  await page.goto(`${server.url}#/book/mentor-05-marks/when-work-is-late`);
  const notice = page.getByText('docs/mentor/en/05-marks.md');
  await notice.waitFor();
  await page.locator('.turn-page a').click();
  await notice.waitFor({ state: 'detached' });
}
