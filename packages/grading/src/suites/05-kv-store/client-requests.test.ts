import { expect, test } from 'vitest';
import { quote } from './client-requests.ts';

test('a key with a combining mark does not look like the composed letter', () => {
  expect(['ä', 'a\u0308', 'キー'].map(quote)).toEqual(['"ä"', '"a\\u{308}"', '"キー"']);
});
