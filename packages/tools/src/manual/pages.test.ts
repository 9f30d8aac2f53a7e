import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { formatCommands } from './commands-page.ts';
import { manualPages } from './pages.ts';

test.each(await manualPages())('$file is up to date (if not: npm run manual)', ({ file, text }) => {
  expect(readFileSync(file, 'utf8')).toBe(text);
});

test('the list of commands has the defaults that --help shows', async () => {
  expect(await formatCommands()).toContain('Port to listen on (default: 4870)');
});
