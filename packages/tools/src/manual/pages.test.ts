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

test('a command names a shared option without its explanation, but keeps its own text for the same flag', async () => {
  const sections = (await formatCommands()).split(/^#+ /m);
  const sectionOf = (name: string): string | undefined =>
    sections.find((each) => new RegExp(`^weekend ${name}\\s`).test(each));
  expect(sectionOf('watch')).toContain('Accepts `--submission`.');
  expect(sectionOf('watch')).not.toContain('instead of your own');
  expect(sectionOf('diff')).toContain('| `--submission <file>` | Compare this file');
  expect(sectionOf('bench watch')).toContain('(default: "election")');
  expect(sectionOf('status')).toContain('| `--json` | Prints `{ next,');
});
