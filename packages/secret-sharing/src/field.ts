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
  const bytesAt = fitPolynomials(points.map((point) => [point.y, point.x]));
  return bytesAt(x)[0] ?? 0;
}

export const xOf = (share: Share): Byte => share.at(-1) as Byte;

export const combine = (shares: readonly Share[]): Byte[] => fitPolynomials(shares)(0);

/** Returns whether each share after the first `threshold` lies on the polynomials through those. */
export function areConsistent(shares: readonly Share[], threshold: number): boolean {
  const bytesAt = fitPolynomials(shares.slice(0, threshold));
  return shares.slice(threshold).every((share) => bytesAt(xOf(share)).every((y, i) => y === share[i]));
}

/**
 * Returns a function that gives the value at `x` of each byte's polynomial. The shares must differ in their x.
 * Uses the barycentric form of Lagrange's formula, so that a call needs only one multiplication per byte of the shares.
 */
function fitPolynomials(shares: readonly Share[]): (x: Byte) => Byte[] {
  const xs = shares.map(xOf);
  const multiplyDifferences = (x: Byte): Byte =>
    xs.reduce((product, other) => (other === x ? product : multiply(product, x ^ other)), 1);
  const denominators = xs.map(multiplyDifferences);

  return (x) => {
    const known = shares.find((share) => xOf(share) === x);
    if (known) return known.slice(0, -1);

    const numerator = multiplyDifferences(x);
    const bytes = (shares[0] ?? []).slice(0, -1).fill(0);
    for (const [n, share] of shares.entries()) {
      const weight = divide(numerator, multiply(x ^ xOf(share), denominators[n] as Byte));
      for (let i = 0; i < bytes.length; i++) bytes[i] = (bytes[i] as Byte) ^ multiply(share[i] as Byte, weight);
    }
    return bytes;
  };
}

/**
 * Returns one share for each x. `coefficients[i]` are the coefficients of byte `i` without the constant, starting with
 * x¹.
 */
export const split = (
  secret: readonly Byte[],
  coefficients: readonly (readonly Byte[])[],
  xs: readonly Byte[],
): Share[] => xs.map((x) => [...secret.map((byte, i) => evaluate([byte, ...(coefficients[i] ?? [])], x)), x]);
