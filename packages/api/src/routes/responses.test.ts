import { expect, test } from 'vitest';
import { largePairResponse, pairAsJson } from './responses.ts';

test.for([1, 49_151, 49_152, 49_153, 512 * 1024])('a value of %i bytes has the usual JSON', (length) => {
  const value = Array.from({ length }, (_, i) => String.fromCharCode(i % 251)).join('');
  const lock = { session: '"Value":null', lockIndex: 1 };
  const pair = { key: 'ü😀\ud800,"Value":null', value, flags: 1, createIndex: 2, modifyIndex: 3, lock };
  expect(largePairResponse(pair, {}).body.toString()).toBe(JSON.stringify([pairAsJson(pair)]));
});
