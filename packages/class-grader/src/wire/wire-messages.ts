/** The messages between judge and sandbox. */
import type { ContractMistake } from '@weekend/protocol';
import type { EncodedValue } from './encoded-value.ts';
import type { ObjectChange } from './shared-data.ts';

/**
 * The messages that the judge sends. `now`: the time of the `World` that is passed to the handler, or 0 if the handler
 * gets no `World`.
 */
export type HandlerCall =
  | readonly ['load']
  /** `keptIds`: unless it is 0, the judge has forgotten all other shared objects, and the sandbox must forget them too. */
  | readonly [
      kind: 'call',
      handler: number,
      writes: readonly ObjectChange[],
      args: readonly CallArgument[],
      now: number,
      keptIds: readonly number[] | 0,
    ]
  /** The response to a request of the sandbox. */
  | readonly [kind: 'drawn', which: number]
  | readonly [kind: 'gave', writes: readonly ObjectChange[], value: EncodedValue]
  | readonly [kind: 'failed', message: string];

/** An argument for the student's function: a value, the `World` of the node, or a function of the judge. */
export type CallArgument = EncodedValue | readonly ['world'] | readonly ['function', index: number];

/** The messages that the sandbox sends. */
export type HandlerResult =
  /** The restrictions are active and the student's code has not been loaded yet. */
  | readonly ['ready']
  | readonly [kind: 'loaded', functions: readonly string[]]
  | readonly [kind: 'refused', why: string, frames: readonly string[]]
  | readonly [kind: 'done', writes: readonly ObjectChange[], value: EncodedValue, wishes: Effects]
  /** The handler threw an error. Its earlier changes and effects count, as in a single process. */
  | readonly [kind: 'threw', error: ThrownError, writes: readonly ObjectChange[], wishes: Effects]
  /** The result of the handler cannot be sent. Judge and sandbox forget all shared objects. */
  | readonly [kind: 'broken', why: string, mistake: ContractMistake | null]
  /** Sent during a call: requests a random number below `options`. */
  | readonly [kind: 'draw', options: number]
  /** Sent during a call: calls a function that was passed as an argument. */
  | readonly [
      kind: 'ask',
      index: number,
      writes: readonly ObjectChange[],
      args: readonly EncodedValue[],
      wishes: Effects,
    ];

/** The effects of a handler since the last message. */
export interface Effects {
  /** Each save is a list of fields. A field without a value is `undefined`. */
  saves: readonly (readonly (readonly [field: string, value: unknown] | readonly [field: string])[])[];
  sends: readonly (readonly [to: string, message: object])[];
  timers: readonly (readonly [timer: string] | readonly [timer: string, min: number, max: number])[];
}

export interface ThrownError {
  name: string;
  message: string;
  /** The system's error code, such as `ENOSPC`. */
  code?: string;
  /** The function that a `NotWritten` names. */
  handler?: string;
  frames: readonly string[];
}

/** The maximum number of effects of one handler call. More indicate a bug. */
export const maxEffects = 10_000;

/** The maximum number of objects in a node's state. */
export const maxStateObjects = 100_000;

/** After this number of new shared objects, judge and sandbox forget those that the latest calls did not use. */
export const resetAfterObjects = 20_000;
