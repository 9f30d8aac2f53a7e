/** Checks of the book's page. The site's tests call them, so that the site is built only once. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import type { BookIndex } from '../../server/http-types.ts';
import { checkBookExamples } from '../book-examples.ts';
import type { Visitor } from './student.ts';

export const bookChecks: readonly [name: string, check: (visitor: Visitor, site: string) => Promise<void>][] = [
  ['the book leaves out the mentor’s pages', checkMentorPages],
  ['each example of the book runs', ({ page, server }) => checkBookExamples(page, server.url)],
];

/** Checks that the first chapters have no commands, and that each chapter with commands says once what they need. */
export function checkBookCommands(site: string): void {
  const books = globSync(join(site, 'assets/data-*/book/*.json'));
  expect(books).toHaveLength(2);
  for (const path of books) {
    const { chapters }: BookIndex = JSON.parse(readFileSync(path, 'utf8'));
    for (const { id, html } of chapters) {
      const hasCommands = /\b(npx|npm) |<code>weekend |class="code (ba)?sh"/.test(html);
      const notes = html.match(/do not run on this site|このサイトでは実行できません/g) ?? [];
      expect.soft(notes.length, id).toBe(hasCommands ? 1 : 0);
      if (id < '04') expect.soft(hasCommands, id).toBe(false);
    }
  }
}

/** Checks that the site has no page for mentors, and that the address of such a page says where it is. */
async function checkMentorPages({ server, page }: Visitor, site: string): Promise<void> {
  const books = globSync(join(site, 'assets/data-*/book/*.json')).map((path) => readFileSync(path, 'utf8'));
  expect(books.map((text) => text.includes('"id":"mentor-'))).toEqual([false, false]);
  await page.goto(`${server.url}#/book/mentor-05-marks/when-work-is-late`);
  const notice = page.getByText('docs/mentor/en/05-marks.md');
  await notice.waitFor();
  await page.locator('.turn-page a').click();
  await notice.waitFor({ state: 'detached' });
}
