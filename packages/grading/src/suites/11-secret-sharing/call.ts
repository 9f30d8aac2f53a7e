/** Calls a function of the student's file. Checks that it does not change its arguments, and that it returns plain data. */

import type { Point, SecretSharing } from '@weekend/secret-sharing';
import { callStage } from '../../call-stage.ts';
import type { FailingInput } from '../../failures/failing-input.ts';
import { isNotWritten, StageError } from '../../stage-errors.ts';
import { failure } from './check.ts';
import type { ErrorReason } from './texts/mistakes.en.ts';
import type { Calculation, Call, Cause, Name } from './texts/values.ts';

type Arguments<N extends Name> = Parameters<SecretSharing[N]>;

function call<N extends Name>(stage: SecretSharing, name: N, ...given: Arguments<N>): unknown {
  const run = (copy: Arguments<N>): unknown => Reflect.apply(stage[name], stage, copy);
  const story = () => [describeCall(name, given).call];
  return callStage(given, run, () => failure('argument-changed', describeCall(name, given)), story);
}

/**
 * Calls a function that returns a number, and compares the result. `cause` selects another hint than the function's own.
 * `coefficients`: the polynomial from which `expected` comes.
 */
export function compareNumber<N extends Calculation>(
  stage: SecretSharing,
  [name, ...given]: [N, ...Arguments<N>],
  expected: number,
  { coefficients = [], cause }: { coefficients?: readonly number[]; cause?: (result: unknown) => Cause | false } = {},
): void {
  const result = call(stage, name, ...given);
  if (result === expected) return;
  const results = { ...describeCall(name, given), result: show(result), expected: show(expected) };
  const known = isWholeNumber(result) ? cause?.(result) : 'out-of-range';
  const failed = failure('wrong-result', {
    ...results,
    cause: known || name,
    polynomial: formatPolynomial(coefficients),
  });
  throw name === 'recoverModulo' ? failed.withInput(plotOf(given[0] as readonly Point[], expected, result)) : failed;
}

/** Returns the picture of a wrong secret, which is the value of the polynomial at x = 0. */
function plotOf(shares: readonly Point[], secret: number, found: unknown): FailingInput | undefined {
  if (shares.length > maxItems || typeof found !== 'number' || !Number.isFinite(found)) return undefined;
  const points = shares.map((share) => ({ ...share, role: 'share' as const }));
  return {
    kind: 'points',
    points: [...points, { x: 0, y: secret, role: 'expected' }, { x: 0, y: found, role: 'found' }],
  };
}

/** Checks that a call throws. Any error is accepted. */
export function refuses<N extends Name>(stage: SecretSharing, name: N, given: Arguments<N>, reason: ErrorReason): void {
  let result: unknown;
  const error = findError(() => {
    result = call(stage, name, ...given);
  });
  if (error === undefined)
    throw failure('no-error', {
      ...describeCall(name, given),
      result: show(result),
      reason,
      returnsError: result instanceof Error,
    });
}

/** Returns the message of the error that the student's code throws, if it throws one. */
export function findError(act: () => void): string | undefined {
  try {
    act();
    return undefined;
  } catch (error) {
    if (!(error instanceof StageError) || isNotWritten(error.cause)) throw error;
    return error.cause instanceof Error ? error.cause.message : String(error.cause);
  }
}

/** Calls a function that returns a secret or shares, and checks the type of the result. */
export function callForArray<N extends Name>(stage: SecretSharing, name: N, ...given: Arguments<N>) {
  const result = call(stage, name, ...given);
  const isValid = name === 'combine' ? areBytes(result) : Array.isArray(result) && result.every(areBytes);
  if (!isValid) throw failure('wrong-type', { ...describeCall(name, given), result: show(result) });
  return result as ReturnType<SecretSharing[N]>;
}

export function describeCall<N extends Name>(name: N, given: readonly unknown[]): Call & { name: N } {
  const args = given.map(show);
  return { call: `${name}(${args.join(', ')})`, name, args };
}

/** Returns, for example, `7 + 3x + 1x²`. Shortens a long polynomial. */
function formatPolynomial(coefficients: readonly number[]): string {
  const powers = ['', 'x', 'x²', 'x³', 'x⁴', 'x⁵'];
  const terms = coefficients.slice(0, powers.length + 1).map((each, i) => (i in powers ? `${each}${powers[i]}` : '…'));
  return terms.join(' + ');
}

/** Shortens long arrays. */
export function show(value: unknown): string {
  if (Array.isArray(value)) {
    // The last item is always shown, because it is the x of a share.
    const items =
      value.length > maxItems ? [...value.slice(0, maxItems - 1).map(show), '…', show(value.at(-1))] : value.map(show);
    return `[${items.join(', ')}]`;
  }
  if (typeof value === 'object' && value !== null && 'x' in value && 'y' in value) return `(${value.x}, ${value.y})`;
  if (typeof value === 'number' || value === null || value === undefined) return String(value);
  return `${/^[aeiou]/.test(typeof value) ? 'an' : 'a'} ${typeof value}`;
}

const maxItems = 6;

const isWholeNumber = (value: unknown): value is number => Number.isInteger(value) && (value as number) >= 0;

const areBytes = (value: unknown): boolean =>
  Array.isArray(value) && value.every((byte) => isWholeNumber(byte) && byte <= 255);
