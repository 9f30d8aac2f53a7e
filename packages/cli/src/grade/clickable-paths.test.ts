/** Tests paths in messages, which terminals and editors turn into links. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { withFilePath } from './clickable-paths.ts';

test.each([
  ['election.ts:22:28 Type error.', 'exercises/03-election/election.ts:22:28 Type error.'],
  ['at votes.ts:1:2', 'at votes.ts:1:2'],
  ['my-election.ts:1:2', 'my-election.ts:1:2'],
  ['election.ts does not compile', 'election.ts does not compile'],
  ['a/election.ts:1:2', 'a/election.ts:1:2'],
])('%s becomes %s', (text, expected) => {
  expect(withFilePath(text, join(process.cwd(), 'exercises/03-election/election.ts'))).toBe(expected);
});
