/** Creates random test data for stage 11. */
import type { Byte } from '@weekend/secret-sharing';
import type { Random } from '@weekend/simulator';

export const allBytes: readonly Byte[] = Array.from({ length: 256 }, (_, byte) => byte);

/** Returns random bytes. Some lists have only 0, 1 and 255, so that zeros and equal bytes are frequent. */
export function drawBytes(random: Random, length: number): Byte[] {
  const bytes = length < 20 && random.happens(0.2) ? [0, 0, 1, 255] : allBytes;
  return Array.from({ length }, () => random.pick(bytes));
}

/**
 * Returns `count` different random bytes that are not smaller than `min`. For the x values of shares, `min` is 1,
 * because no share has x = 0.
 */
export function drawDifferent(random: Random, count: number, { min }: { min: 0 | 1 }): Byte[] {
  const drawn = new Set<Byte>();
  while (drawn.size < count) drawn.add(random.between(min, 255));
  return [...drawn];
}

/**
 * Returns a random polynomial for each byte of a secret: its coefficients without the constant, which is the byte
 * itself.
 */
export const drawCoefficients = (random: Random, length: number, threshold: number): Byte[][] =>
  Array.from({ length }, () => drawBytes(random, threshold - 1));

/** For each byte except 0, two x values whose difference (XOR) is this byte. Lagrange's formula divides by these differences. */
export const pairsOfAllDistances: readonly (readonly [Byte, Byte])[] = Array.from({ length: 255 }, (_, i) => {
  const distance = i + 1;
  // `x` never equals `distance`, so the second x is not 0.
  const x = 1 + (distance % 200);
  return [x, x ^ distance];
});

/** Returns `count` of the items in a random order. */
export function drawSome<Item>(random: Random, items: readonly Item[], count: number): Item[] {
  const left = [...items];
  return Array.from({ length: count }, () => left.splice(random.below(left.length), 1)[0] as Item);
}
