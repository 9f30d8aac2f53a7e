import { expect, test } from 'vitest';
import { findImpureLines } from './impure-lines.ts';

test.each([
  ['  const now = Date.now();', ['a.ts:1 (`Date.now`)']],
  ['  if (Math.random() < 0.5) return;', ['a.ts:1 (`Math.random`)']],
  ['  const now = Temporal.Now.instant();', ['a.ts:1 (`Temporal.Now`)']],
  ['  const timeout = Temporal.Duration.from({ seconds: 1 });', []],
  ['let votes = 0;', ['a.ts:1 (`votes`)']],
  ['const votes = [];\nvotes.push(1);', ['a.ts:1 (`votes`)']],
  ['const seen: Record<string, number> = {};\nseen[from] = 1;', ['a.ts:1 (`seen`)']],
  ['const limits = { most: 3 };\nuse(limits.most);', []],
  ['export const election = {};', []],
  ['// Never use Date.now() here.', []],
])('%j', (source, places) => {
  expect(findImpureLines(source, 'a.ts')).toEqual(places);
});
