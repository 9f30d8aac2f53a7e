import { expect, test } from 'vitest';
import { needsTrace } from './without-trace.ts';

test('a page gets a trace only if it is small, although its events share one log', () => {
  const log = Array.from({ length: 1000 }, (_, term) => ({ term }));
  const trace = (length: number) => Array.from({ length }, () => ({ state: { log } }));
  expect(needsTrace({ trace: 'if-small' }, trace(10))).toBe(true);
  expect(needsTrace({ trace: 'if-small' }, trace(2000))).toBe(false);
  expect(needsTrace({ trace: true }, trace(2000))).toBe(true);
  expect(needsTrace({ trace: false }, trace(10))).toBe(false);
});
