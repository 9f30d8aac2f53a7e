/**
 * Splits and combines real secrets with the student's functions, for the commands and for sealed nodes. Uses the
 * functions of this package if the student's are not written yet.
 */
import { pathToFileURL } from 'node:url';
import { areConsistent, combine, split } from './field.ts';
import type { Byte, SecretSharing, Share } from './stage.ts';

/** The exports of the student's file. */
export type StudentFunctions = Partial<Pick<SecretSharing, 'split' | 'combine'>>;

/** Loads the student's file. To load it again after a change, pass a new `version`. */
export async function loadStudentFunctions(file: string, version = 0): Promise<StudentFunctions> {
  const url = `${pathToFileURL(file)}${version > 0 ? `?v=${version}` : ''}`;
  const { secretSharing }: { secretSharing?: StudentFunctions } = await import(url);
  return secretSharing ?? {};
}

export interface SplitOptions {
  shares: number;
  threshold: number;
  /** `threshold - 1` random bytes for each byte of the secret. */
  random: readonly Byte[];
}

export interface SplitResult {
  shares: readonly Share[];
  /** Whether the built-in function created the shares, because the student's `split` is not written yet. */
  isBuiltIn: boolean;
}

/** `insecure`: fewer shares than the threshold reveal the secret, or a part of it. */
export type Problem = 'split-wrong' | 'split-insecure' | 'combine-wrong';

/** A function of the student returned something wrong. The error contains no part of a secret. */
export class WrongResult extends Error {
  override name = 'WrongResult';
  readonly problem: Problem;

  constructor(problem: Problem) {
    super(`Cannot use the student's functions: ${problem}`);
    this.problem = problem;
  }
}

/** Splits the secret. Checks the shares, because a wrong `split` could lose or reveal the secret. */
export function splitSecret(
  { split: own }: StudentFunctions,
  secret: readonly Byte[],
  { shares: count, threshold, random }: SplitOptions,
): SplitResult {
  const made = own && callStudent('split-wrong', () => own([...secret], count, threshold, [...random]));
  if (!made) return { shares: splitBuiltIn(secret, { shares: count, threshold, random }), isBuiltIn: true };
  const shares: unknown = made.result;
  if (!areShares(shares, count, secret.length)) throw new WrongResult('split-wrong');

  // If all shares lie on the same polynomials, each group of `threshold` shares gives the same result. So one group is enough.
  const group = shares.slice(0, threshold);
  if (!isEqual(combine(group), secret) || !areConsistent(shares, threshold)) throw new WrongResult('split-wrong');

  // One share less must not recover the secret. Short secrets are not tested, because a wrong result can equal them
  // by chance.
  if (secret.length >= 8 && isEqual(combine(group.slice(1)), secret)) throw new WrongResult('split-insecure');
  // If all bytes use the same random numbers, one share reveals how the bytes of the secret differ.
  const hasOneMask = (share: Share): boolean => new Set(secret.map((byte, i) => byte ^ (share[i] as Byte))).size === 1;
  if (secret.length >= 8 && shares.every(hasOneMask)) throw new WrongResult('split-insecure');
  return { shares, isBuiltIn: false };
}

export function combineShares({ combine: own }: StudentFunctions, shares: readonly Share[]): readonly Byte[] {
  const made = own && callStudent('combine-wrong', () => own(shares.map((share) => [...share])));
  if (!made) return combine(shares);
  if (!areBytes(made.result)) throw new WrongResult('combine-wrong');
  return made.result;
}

function splitBuiltIn(secret: readonly Byte[], { shares: count, threshold, random }: SplitOptions): Share[] {
  const coefficients = secret.map((_, i) => random.slice(i * (threshold - 1), (i + 1) * (threshold - 1)));
  const xs = Array.from({ length: count }, (_, i) => i + 1);
  return split(secret, coefficients, xs);
}

function areShares(value: unknown, count: number, length: number): value is Share[] {
  if (!Array.isArray(value) || value.length !== count || !value.every(areBytes)) return false;
  const xs = new Set(value.map((share) => share.at(-1)));
  return value.every((share) => share.length === length + 1) && xs.size === count && !xs.has(0);
}

const areBytes = (value: unknown): value is Byte[] =>
  Array.isArray(value) && value.every((byte) => Number.isInteger(byte) && byte >= 0 && byte <= 255);

const isEqual = (a: readonly Byte[], b: readonly Byte[]): boolean => a.every((byte, i) => byte === b[i]);

/**
 * Returns undefined if the student's function is not written yet. The function's output and error messages are dropped, because
 * they could contain the secret.
 */
function callStudent<Result>(problem: Problem, run: () => Result): { result: Result } | undefined {
  const original = { ...console };
  for (const method of Object.keys(original)) Reflect.set(console, method, () => {});
  try {
    return { result: run() };
  } catch (error) {
    if (error instanceof Error && error.name === 'NotWritten') return undefined;
    throw new WrongResult(problem);
  } finally {
    Object.assign(console, original);
  }
}
