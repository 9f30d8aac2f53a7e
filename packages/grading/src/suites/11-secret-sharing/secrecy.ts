/**
 * Measures whether shares reveal anything about the secret. Each byte of a secret is split separately, so one call with
 * a secret of 256 bytes tests 256 cases. `Scheme` is `split` or `refresh`.
 */
import type { Byte, Share } from '@weekend/secret-sharing';
import { combine, xOf } from '@weekend/secret-sharing/field';
import { show } from './call.ts';
import { check, failure } from './check.ts';
import { allBytes } from './draw.ts';

export interface Scheme {
  /** The student's function. */
  name: 'split' | 'refresh';
  /** Returns `threshold` shares of this secret, but at least 3. They are sorted by x. */
  share(secret: readonly Byte[], threshold: number, random: readonly Byte[]): Share[];
}

/** Runs all checks. For each of `secrets`, checks that every single share is possible. */
export function checkSecrecy(scheme: Scheme, secrets: readonly Byte[]): void {
  checkRepeatable(scheme);
  checkSameX(scheme);
  findRandomBytes(scheme, 8, 2);
  findRandomBytes(scheme, 8, 5);
  findRandomBytes(scheme, 2, 20);
  checkEachCoefficient(scheme);
  // Uses a long secret to check that the random bytes do not repeat.
  findRandomBytes(scheme, 1000, 2, [0, 255, 256, 999]);
  checkOneShare(scheme, secrets);
  checkFourShares(scheme);
  checkTwoShares(scheme, 83);
}

/** The same arguments must give the same shares. Otherwise nothing else can be measured. */
function checkRepeatable({ name, share }: Scheme): void {
  const [once, again] = [1, 2].map(() => JSON.stringify(share(allBytes, 2, allBytes)));
  check(once === again, 'not-repeatable', { name });
}

/**
 * Finds out which random bytes hide which byte of the secret. Changes one random byte after another: each must change one byte of
 * the shares, and each byte of the shares must depend on `threshold - 1` random bytes. Returns the positions of these random bytes
 * for each byte of the secret, in any order.
 */
function findRandomBytes(
  { name, share }: Scheme,
  length: number,
  threshold: number,
  positions: readonly number[] = Array.from({ length: length * (threshold - 1) }, (_, position) => position),
): number[][] {
  const secret = Array.from({ length }, (_, i) => 1 + (i % 255));
  const random = Array.from({ length: length * (threshold - 1) }, (_, i) => 8 + ((i * 11) % 113));
  const before = share(secret, threshold, random);
  const found: number[][] = secret.map(() => []);
  for (const position of positions) {
    const after = share(secret, threshold, random.with(position, (random[position] as Byte) ^ 5));
    const changed = secret.flatMap((_, i) => (before.some((each, at) => each[i] !== after[at]?.[i]) ? [i] : []));
    const [byte, bytes] = [changed[0], changed.length];
    check(byte !== undefined && bytes === 1, 'wrong-random-use', { name, position, threshold, length, bytes });
    found[byte]?.push(position);
  }
  return found;
}

/** Threshold 5. While one random byte takes all 256 values, a byte of a share must take all of them, too. */
function checkEachCoefficient(scheme: Scheme): void {
  const { name, share } = scheme;
  const secret = [1, 2];
  const random = [3, 4, 5, 6, 7, 8, 9, 10];
  const [positions = []] = findRandomBytes(scheme, secret.length, 5);
  for (const position of positions) {
    const all = allBytes.map((byte) => share(secret, 5, random.with(position, byte)));
    for (const at of [0, 1, 2, 3, 4]) {
      const values = new Set(all.map((shares) => shares[at]?.[0])).size;
      // Finds schemes that use the random byte for a few shares only.
      if (values > 1 && values < 256) throw failure('random-not-uniform', { name, position, threshold: 5, values });
    }
  }
}

/** The x of the shares are public, so they must not depend on the secret. */
function checkSameX({ name, share }: Scheme): void {
  const [one = '', ...others] = [0, 1, 2, 83, 201, 255].map((byte) =>
    show(share([byte, byte >> 1, byte], 2, [1, 2, 3]).map(xOf)),
  );
  for (const other of others) if (one !== other) throw failure('x-reveals-secret', { name, one, other });
}

/** Threshold 2. For each secret, a share must take all 256 values while the random byte takes all 256 values. */
function checkOneShare({ name, share }: Scheme, secrets: readonly Byte[]): void {
  for (const secret of secrets)
    for (const one of share(Array(256).fill(secret), 2, allBytes)) {
      const values = new Set(one.slice(0, -1));
      const y = allBytes.find((value) => !values.has(value));
      if (y !== undefined) throw failure('secret-excluded', { name, x: xOf(one), y, secret });
    }
}

/** Threshold 3. Two shares must take all 65,536 pairs of values. */
function checkTwoShares(scheme: Scheme, secret: Byte): void {
  const { name, share } = scheme;
  const positions = findRandomBytes(scheme, 256, 3);
  const all = allBytes.map((first) => share(Array(256).fill(secret), 3, twoRandomBytes(positions, first)));
  for (const a of [0, 1, 2]) {
    const b = (a + 1) % 3;
    const isSeen = new Uint8Array(65_536);
    for (const shares of all)
      for (const i of allBytes) isSeen[(shares[a]?.[i] as Byte) * 256 + (shares[b]?.[i] as Byte)] = 1;
    const pairs = isSeen.reduce((sum, each) => sum + each, 0);
    const x = [a, b].map((at) => xOf(all[0]?.[at] as Share));
    if (pairs < 65_536) throw failure('pairs-missing', { name, x, pairs, secret });
  }
}

/** Returns random bytes for a secret of 256 bytes. For byte `i` of the secret, they are `first` and `i`. */
function twoRandomBytes(positions: readonly (readonly number[])[], first: Byte): Byte[] {
  const random: Byte[] = Array(512).fill(0);
  for (const [second, [p = 0, q = 0]] of positions.entries()) {
    random[p] = first;
    random[q] = second;
  }
  return random;
}

/** Threshold 5: four shares must not give the secret. One byte in 256 can be right by chance. */
function checkFourShares({ name, share }: Scheme): void {
  const secret = allBytes.slice(0, 64);
  const random = Array.from({ length: 64 * 4 }, (_, i) => (i * i * 31 + i * 7 + 3) % 251);
  const guess = combine(share(secret, 5, random).slice(0, 4));
  const equal = guess.filter((byte, i) => byte === secret[i]).length;
  if (equal > 16) throw failure('too-few-are-enough', { name, used: 4, threshold: 5 });
}
