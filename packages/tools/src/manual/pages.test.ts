import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { formatCommands } from './commands-page.ts';
import { manualPages } from './pages.ts';

for (const { file, text } of await manualPages()) {
  // A teacher's new slide changes the slide numbers in the run sheets.
  const tags = file.endsWith('01-timetable.md') ? ['house-rules'] : [];
  test(`${file} is up to date (if not: npm run manual)`, { tags }, () => {
    expect(readFileSync(file, 'utf8')).toBe(text);
  });
}

test('the list of commands has the defaults that --help shows', async () => {
  expect(await formatCommands()).toContain('Port to listen on (default: 4870)');
});
