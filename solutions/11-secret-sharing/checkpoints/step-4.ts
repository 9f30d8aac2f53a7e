/** A correct file after step 4. `npm run stubs` generates it. */
import { notWritten } from '@weekend/protocol';
import type { SecretSharing } from '@weekend/secret-sharing';

export const secretSharing: SecretSharing = {
  multiply(a, b) {
    let product = 0;
    for (let bit = 7; bit >= 0; bit--) product = double(product) ^ ((b >> bit) & 1 ? a : 0);
    return product;
  },

  divide(a, b) {
    if (b === 0) throw new Error('Cannot divide by 0');
    let quotient = 0;
    while (secretSharing.multiply(quotient, b) !== a) quotient++;
    return quotient;
  },

  evaluate(coefficients, x) {
    return coefficients.reduceRight((value, coefficient) => secretSharing.multiply(value, x) ^ coefficient, 0);
  },

  interpolate(points, x) {
    let sum = 0;
    for (const point of points) {
      // Lagrange's formula: this term is `point.y` at its own point, and 0 at all others. XOR is the subtraction.
      let term = point.y;
      for (const other of points.filter((each) => each !== point))
        term = secretSharing.divide(secretSharing.multiply(term, x ^ other.x), point.x ^ other.x);
      sum ^= term;
    }
    return sum;
  },

  split(secret, shares, threshold, random) {
    // With a threshold of 1, each share is the secret. With too few shares, the secret is lost.
    // Each share needs its own x, and a byte has only 255 values besides 0.
    if (secret.length === 0 || threshold < 2 || threshold > shares || shares > 255) throw new Error('Cannot split');
    // Shamir: `threshold` points determine a polynomial of this degree. With fewer, every secret is possible.
    const size = threshold - 1;
    const polynomials = secret.map((byte) => [byte, ...random.slice(0, size)]);
    // The shares begin at x = 1, because the value at x = 0 is the secret.
    const xs = Array.from({ length: shares }, (_, i) => i + 1);
    return xs.map((x) => [...polynomials.map((each) => secretSharing.evaluate(each, x)), x]);
  },

  combine(shares) {
    const length = (shares[0]?.length ?? 0) - 1;
    if (shares.length < 2 || length < 1) throw new Error('Cannot combine: too little data');
    if (shares.some((share) => share.length !== length + 1)) throw new Error('Cannot combine: different lengths');
    // Two shares with the same x would make Lagrange's formula divide by 0.
    if (new Set(shares.map((share) => share[length])).size < shares.length) throw new Error('Cannot combine: same x');
    const pointsOf = (i: number) => shares.map((share) => ({ x: share[length] ?? 0, y: share[i] ?? 0 }));
    return Array.from({ length }, (_, i) => secretSharing.interpolate(pointsOf(i), 0));
  },

  evaluateModulo: () => notWritten('evaluateModulo – calculate the value of a polynomial modulo `prime`'),
  recoverModulo: () => notWritten('recoverModulo – recover the secret from the points of a polynomial modulo `prime`'),
  refresh: () => notWritten('refresh – create new shares of the same secret'),
};

function double(byte: number): number {
  // GF(256) reduces a result by 0x11b, as AES does. So it stays a byte, and each byte except 0 has an inverse.
  return byte < 128 ? byte << 1 : (byte << 1) ^ 0x11b;
}
