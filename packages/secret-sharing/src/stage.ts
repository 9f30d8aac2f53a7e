/**
 * The functions of stage 11, in the order in which a student writes them. Source: Shamir, "How to share a secret" (1979). The
 * layout of a share is that of HashiCorp Vault. All arguments and results are plain arrays of numbers.
 */

/** A whole number from 0 to 255. */
export type Byte = number;

export interface Point {
  /** The argument of the polynomial. */
  x: number;
  /** The value of the polynomial at `x`. */
  y: number;
}

/** One byte for each byte of the secret, then the share's x. So a share has one byte more than the secret. */
export type Share = readonly Byte[];

export interface SecretSharing {
  // —— Numbers modulo a prime ——
  evaluateModulo(coefficients: readonly number[], x: number, prime: number): number;
  recoverModulo(points: readonly Point[], prime: number): number;

  // —— Bytes: the field GF(256) ——
  multiply(a: Byte, b: Byte): Byte;
  divide(a: Byte, b: Byte): Byte;
  evaluate(coefficients: readonly Byte[], x: Byte): Byte;
  interpolate(points: readonly Point[], x: Byte): Byte;

  // —— Shares ——
  /** `random` has `threshold - 1` bytes for each byte of the secret. */
  split(secret: readonly Byte[], shares: number, threshold: number, random: readonly Byte[]): Share[];
  combine(shares: readonly Share[]): Byte[];
  /** `random` has `threshold - 1` bytes for each byte of the secret. */
  refresh(shares: readonly Share[], threshold: number, random: readonly Byte[]): Share[];
}
