/**
 * Types for the values of this stage's mistakes. Times and coordinates are already formatted, because both languages show them
 * alike.
 */

export interface WrongDistance {
  a: string;
  b: string;
  result: string;
  expected: string;
  /** Whether the adjustments would make the estimated time negative. */
  isNegative: boolean;
}

export interface WrongPosition {
  call: string;
  result: string;
  expected: string;
  /** `not-a-unit`: the difference of the positions was multiplied by the force, but not divided by its length. */
  cause: 'opposite' | 'not-a-unit' | 'unknown';
}

export interface InvalidUsed {
  time: string;
  vector: string;
  height: string;
  error: string;
  adjustment: string;
}

/** A measurement whose result differs from the formulas of the task. */
export type WrongStep = Record<'own' | 'estimate' | 'time' | 'weight' | 'result' | 'expected', string>;
