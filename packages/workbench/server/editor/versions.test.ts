import { expect, test } from 'vitest';
import { addVersion, isWorthKeeping, type Version } from './versions.ts';

test('keeps a text before a large deletion and after five minutes, but not before each key', () => {
  const text = 'a line of code\n'.repeat(30);
  const newest = { at: 1000, text: '' };
  expect(isWorthKeeping({ at: 2000, text }, 'x', newest)).toBe(true);
  expect(isWorthKeeping({ at: 2000, text }, text.toUpperCase(), newest)).toBe(true);
  expect(isWorthKeeping({ at: 2000, text: 'short helper' }, '', newest)).toBe(true);
  expect(isWorthKeeping({ at: 2000, text }, text.slice(1), newest)).toBe(false);
  expect(isWorthKeeping({ at: 2000, text }, text + text, newest)).toBe(false);
  expect(isWorthKeeping({ at: 400_000, text }, `${text}x`, newest)).toBe(true);
});

test('keeps the 19 newest versions and the best one, and each text once', () => {
  let versions: Version[] = [{ at: 0, text: 'best', points: 90 }];
  for (let at = 1; at <= 30; at++) versions = addVersion(versions, { at, text: `${at}`, points: at });
  expect(versions.map(({ text }) => text)).toEqual([...Array.from({ length: 19 }, (_, i) => `${30 - i}`), 'best']);
  const again = addVersion(versions, { at: 31, text: 'best' });
  expect([again[0], again.length]).toEqual([{ at: 31, text: 'best', points: 90 }, 20]);
});
