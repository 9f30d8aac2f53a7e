/** The values of this stage's mistakes. Times and positions are already formatted, because both languages show them alike. */
import type { Values } from '../../../texts/values.ts';

export type Fields = Values<'position' | 'height' | 'error' | 'adjustment'>;

/** A call of the student's code. `amount` is the force or the measured time. `call` is its short notation. */
export type Call = Values<'name' | 'amount' | 'call'> & { coordinates: readonly [own: Fields, other: Fields] };

export type Results = Values<'result' | 'expected'>;

/** `not-a-unit`: the difference of the positions was multiplied by the force, but not divided by its length. */
export type PositionCause = 'opposite' | 'not-a-unit' | 'unknown';

/** A measurement whose result differs from the formulas of the task. */
export type WrongStep = Results & Values<'estimate' | 'time' | 'weight'> & Pick<Call, 'coordinates'>;

/** Returns a field of both coordinates. */
export const both = ({ coordinates }: Pick<Call, 'coordinates'>, field: keyof Fields): string[] =>
  coordinates.map((each) => each[field]);
