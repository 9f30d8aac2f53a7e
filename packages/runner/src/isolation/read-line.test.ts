import { closeSync, openSync } from 'node:fs';
import { submission } from '@weekend/workshop/testing/submissions';
import { expect, onTestFinished, test } from 'vitest';
import { expectLine } from './read-line.ts';

test.each([
  ['{"a":1}\nnext\n', '{"a":1}'],
  ['あ\n', 'あ'],
  ['{"a"', undefined],
  ['', undefined],
])('the first line of %j is %j', async (text, expected) => {
  const descriptor = openSync(submission(text), 'r');
  onTestFinished(() => closeSync(descriptor));
  const { line, hasArrived } = expectLine(descriptor);
  expect([await line, hasArrived()]).toEqual([expected, text !== '']);
});
