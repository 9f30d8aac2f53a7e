/** Tests that the limits which depend on `maxValueBytes` have room for the largest value. */
import { clientFrameLimit } from '@weekend/client/gateway';
import { expect, test } from 'vitest';
import { maxKeyBytes, maxTransactionBytes, maxValueBytes } from './limits.ts';

/** A zero byte has the longest form in JSON. */
const key = '\0'.repeat(maxKeyBytes);
const value = '\0'.repeat(maxValueBytes);

/** Room for the other fields of a request. */
const overhead = 1_000;

test('`clientFrameLimit` has room for the largest key and value', () => {
  expect(JSON.stringify({ key, value }).length + overhead).toBeLessThan(clientFrameLimit);
});

test('`maxTransactionBytes` has room for the largest key and value', () => {
  expect(JSON.stringify({ key, value: btoa(value) }).length + overhead).toBeLessThan(maxTransactionBytes);
});
