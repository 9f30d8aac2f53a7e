/**
 * Arithmetic in GF(256) and Shamir's scheme, without checks. The suite compares the student's functions with it, and
 * the commands use it if a function is not written yet. Multiplies bit by bit, without logarithms.
 */
import type { Byte, Point, Share } from './stage.ts';

/** Multiplies in GF(256). `polynomial` is the one of AES by default. */
export function multiply(a: Byte, b: Byte, polynomial = 0x11b): Byte {
  let product = 0;
  for (let bit = 7; bit >= 0; bit--) {
    product <<= 1;
    if (product > 255) product ^= polynomial;
    if ((b >> bit) & 1) product ^= a;
  }
  return product;
}

const inverses: readonly Byte[] = Array.from({ length: 256 }, (_, byte) => {
  let inverse = 0;
  while (byte !== 0 && multiply(byte, inverse) !== 1) inverse++;
  return inverse;
});

export const divide = (a: Byte, b: Byte): Byte => multiply(a, inverses[b] as Byte);

export const evaluate = (coefficients: readonly Byte[], x: Byte): Byte =>
  coefficients.reduceRight((value, coefficient) => multiply(value, x) ^ coefficient, 0);

export function interpolate(points: readonly Point[], x: Byte): Byte {
  let sum = 0;
  for (const { x: own, y } of points) {
    let term = y;
    for (const other of points) if (other.x !== own) term = multiply(term, divide(x ^ other.x, own ^ other.x));
    sum ^= term;
  }
  return sum;
}

export const xOf = (share: Share): Byte => share.at(-1) as Byte;

export const combine = (shares: readonly Share[]): Byte[] => bytesAt(shares, 0);

/** Returns whether each share after the first `threshold` lies on the polynomials through those. */
export const areConsistent = (shares: readonly Share[], threshold: number): boolean =>
  shares
    .slice(threshold)
    .every((share) => bytesAt(shares.slice(0, threshold), xOf(share)).every((y, i) => y === share[i]));

/** Returns the value at `x` of each byte's polynomial. */
const bytesAt = (shares: readonly Share[], x: Byte): Byte[] =>
  (shares[0] ?? []).slice(0, -1).map((_, i) =>
    interpolate(
      shares.map((share) => ({ x: xOf(share), y: share[i] as Byte })),
      x,
    ),
  );

/**
 * Returns one share for each x. `coefficients[i]` are the coefficients of byte `i` without the constant, starting with
 * x¹.
 */
export const split = (
  secret: readonly Byte[],
  coefficients: readonly (readonly Byte[])[],
  xs: readonly Byte[],
): Share[] => xs.map((x) => [...secret.map((byte, i) => evaluate([byte, ...(coefficients[i] ?? [])], x)), x]);
