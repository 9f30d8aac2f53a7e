import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { manualPages } from './pages.ts';

test.each(await manualPages())('$file is up to date (if not: npm run manual)', ({ file, text }) => {
  expect(readFileSync(file, 'utf8')).toBe(text);
});
