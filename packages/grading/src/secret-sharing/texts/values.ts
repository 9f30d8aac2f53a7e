/** The values of this stage's mistakes that both catalogues turn into text. */

export type ResultType = 'number' | 'byte' | 'bytes' | 'shares';

/** The reason why a call must throw. */
export type ErrorReason =
  | 'divisor-zero'
  | 'empty-secret'
  | 'threshold-below-2'
  | 'threshold-above-shares'
  | 'too-many-shares'
  | 'one-share'
  | 'same-x'
  | 'different-lengths'
  | 'x-only';

/** The reason why a call must succeed, although one of its numbers has the largest allowed value. */
export type LimitReason = 'most-shares' | 'all-needed';

type KnownMistake = 'zero-factor' | 'other-field' | 'constant-last' | 'inexact';
/** The calculation that failed, if no known mistake explains the result. */
type Calculation = 'terms' | 'recover' | 'product' | 'quotient' | 'byte-terms' | 'lagrange' | 'combine';

export interface WrongResult {
  call: string;
  result: string;
  expected: string;
  cause: KnownMistake | Calculation;
}

export interface SharesDoNotFit {
  call: string;
  /** The x values of the shares that were combined. */
  used: readonly number[];
  result: string;
  expected: string;
  threshold: number;
}

export interface RandomUse {
  name: 'split' | 'refresh';
  position: number;
  threshold: number;
}

export interface PairsMissing {
  name: string;
  /** The x values of the two shares. */
  x: readonly number[];
  pairs: number;
  secret: number;
}
