/** The values of this stage's mistakes that both catalogues turn into text. */
import type { SecretSharing } from '@weekend/secret-sharing';

export type Name = keyof SecretSharing & string;

/** A call of the student's code: as a whole, as in `divide(5, 1)`, and each formatted argument. */
export type Call = { call: string; name: Name; args: readonly string[] };

/** A known mistake that explains a wrong result, or else the function that returned it. */
export type Cause = 'zero-factor' | 'other-field' | 'constant-last' | 'inexact' | 'out-of-range' | Calculation;
export type Calculation = Exclude<Name, 'split' | 'refresh'>;

export type Results = Call & Record<'result' | 'expected', string>;
export type WrongResult = Results & { name: Calculation; cause: Cause; polynomial: string };

/** A test that changes `random[position]`. */
export type RandomUse = { name: string; position: number; threshold: number };
