import { expect, test } from 'vitest';
import { restoreError } from './restore-error.ts';

test.each([
  ['onPing', 'onPing'],
  ['\u001b[2J', undefined],
  ['x'.repeat(101), undefined],
])('a NotWritten keeps its handler only if it is a name: %j', (handler, kept) => {
  const thrown = { name: 'NotWritten', message: 'not written yet', frames: [], handler };
  expect(restoreError(thrown, { inside: 'file:///a/', here: 'file:///b/' })).toHaveProperty('handler', kept);
});
