/** Calls a function of the student's file. Checks that it does not change its arguments, and that it returns plain data. */
import { copyPlainData, findDifference } from '@weekend/protocol';
import { startRun } from '@weekend/protocol/execution';
import type { Byte, SecretSharing, Share } from '@weekend/secret-sharing';
import { isNotWritten, StageError } from '../stage-errors.ts';
import { failure } from './check.ts';
import type { ErrorReason, ResultType, WrongResult } from './texts/values.ts';

type Name = keyof SecretSharing & string;
type Arguments<N extends Name> = Parameters<SecretSharing[N]>;

function call<N extends Name>(stage: SecretSharing, name: N, ...given: Arguments<N>): unknown {
  if (given.every((each) => typeof each === 'number')) return run(stage, name, given);
  // Passes a copy to the student's code, so that it cannot change the test's own data.
  const copy = copyPlainData(given);
  const result = run(stage, name, copy);
  if (findDifference(given, copy, '') !== undefined)
    throw failure('argument-changed', { call: formatCall(name, given) });
  return result;
}

function run(stage: SecretSharing, name: Name, given: readonly unknown[]): unknown {
  startRun();
  try {
    return (stage[name] as (...given: unknown[]) => unknown).apply(stage, [...given]);
  } catch (error) {
    throw new StageError(error, { story: [formatCall(name, given)] });
  }
}

/** Calls a function that returns a number, and compares the result. `cause` selects the hint. */
export function compareNumber<N extends Name>(
  stage: SecretSharing,
  expected: number,
  name: N,
  given: Arguments<N>,
  cause: (result: unknown) => WrongResult['cause'],
): void {
  const result = call(stage, name, ...given);
  if (result === expected) return;
  const made = formatCall(name, given);
  if (!isWholeNumber(result)) {
    const type = name.endsWith('Modulo') ? 'number' : 'byte';
    throw failure('wrong-type', { call: made, result: show(result), type });
  }
  throw failure('wrong-result', {
    call: made,
    result: show(result),
    expected: show(expected),
    cause: cause(result),
  });
}

/** Checks that a call throws. Any error is accepted. */
export function refuses<N extends Name>(stage: SecretSharing, name: N, given: Arguments<N>, reason: ErrorReason): void {
  try {
    const result = call(stage, name, ...given);
    throw failure('no-error', { call: formatCall(name, given), result: show(result), reason });
  } catch (error) {
    if (!(error instanceof StageError) || isNotWritten(error.cause)) throw error;
  }
}

export const callForBytes = (stage: SecretSharing, shares: readonly Share[]): Byte[] =>
  typed(call(stage, 'combine', shares), areBytes, 'bytes', () => formatCall('combine', [shares]));

export const callForShares = <N extends 'split' | 'refresh'>(
  stage: SecretSharing,
  name: N,
  ...given: Arguments<N>
): Share[] => typed(call(stage, name, ...given), areShares, 'shares', () => formatCall(name, given));

/** Returns, for example, `split([1, 2], 3, 2, [7, 8])`. Shortens long arrays. */
export const formatCall = (name: string, given: readonly unknown[]): string => `${name}(${given.map(show).join(', ')})`;

export function show(value: unknown): string {
  if (Array.isArray(value)) {
    // The last item is always shown, because it is the x of a share.
    const items =
      value.length > maxItems ? [...value.slice(0, maxItems - 1).map(show), '…', show(value.at(-1))] : value.map(show);
    return `[${items.join(', ')}]`;
  }
  if (value instanceof Error) return `the error "${value.message}"`;
  if (typeof value === 'object' && value !== null && 'x' in value && 'y' in value) return `(${value.x}, ${value.y})`;
  if (typeof value === 'number' || value === null || value === undefined) return String(value);
  return `${/^[aeiou]/.test(typeof value) ? 'an' : 'a'} ${typeof value}`;
}

const maxItems = 6;

function typed<Result>(
  result: unknown,
  isResult: (result: unknown) => result is Result,
  type: ResultType,
  made: () => string,
): Result {
  if (!isResult(result)) throw failure('wrong-type', { call: made(), result: show(result), type });
  return result;
}

const isWholeNumber = (value: unknown): value is number => Number.isInteger(value) && (value as number) >= 0;

const isByte = (value: unknown): value is Byte => isWholeNumber(value) && value <= 255;

const areBytes = (value: unknown): value is Byte[] => Array.isArray(value) && value.every(isByte);

const areShares = (value: unknown): value is Share[] => Array.isArray(value) && value.every(areBytes);
