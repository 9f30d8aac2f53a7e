/** A site is a place in the student's code at which the instrumented copy records a value. */

export type Site = Role & {
  /** The line of the expression. */
  line: number;
  /** The first line of its statement. The values of one statement share a row. */
  statement: number;
  /** The student's own words for the value. */
  label: string;
};

export type Role =
  /** The start of a function's body, or of one pass of a loop. Both begin a scope. */
  | { role: 'function' | 'callback' | 'pass' }
  /** An argument of a function, or the variable of a loop. */
  | { role: 'parameter' }
  /** The start of a loop, with the list that it reads. */
  | { role: 'loop' }
  /** A whole condition. A `guard` leaves the function or the pass if it is true. A `choice` is that of `a ? b : c`. */
  | { role: 'condition'; id: number; use: 'guard' | 'branch' | 'loop' | 'choice' | 'value'; variables: string[] }
  /** One side of `&&` or `||`. */
  | { role: 'clause'; id: number; condition: number; isNegated: boolean; form: ClauseForm }
  | { role: 'operand'; clause: number; isComputed: boolean }
  | { role: 'variable'; usedIn: number[] }
  /** `step` is added to the value of `count++`, which is the old one. */
  | { role: 'result'; step?: number }
  /** A field that is saved as it is. Only a primitive value is recorded. */
  | { role: 'field' }
  | { role: 'returns'; isComputed: boolean }
  | { role: 'input' | 'assigns' };

/** A `tag` is compared with a string, and a `presence` with null or undefined. A `flag` is a variable or a field alone. */
export type ClauseForm = 'comparison' | 'tag' | 'presence' | 'flag' | 'call';

/** The name of the global function that an instrumented file calls with its sites, to get its outermost scope. */
export const valueRecorderName = '__weekendValueRecorder';
