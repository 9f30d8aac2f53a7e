/** Tests the parser of Go's durations with generated input. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseDuration } from './duration.ts';

test('adds the parts of a duration, and refuses any other character between them', async () => {
  const property = fc.property(fc.nat(999), fc.nat(99_999), fc.constantFrom(...' ,+-xS\n'), (hours, millis, other) => {
    const seconds = `${millis / 1000}s`;
    expect(parseDuration(`${hours}h${seconds}`)).toBe(hours * 3_600_000 + millis);
    expect(parseDuration(`-${seconds}`)).toBe(0 - millis);
    expect(parseDuration(`${hours}h${other}${seconds}`)).toBeUndefined();
  });
  await fc.assert(property, { seed: 1 });
});
