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
  /** Ends a milestone: lets the promises of the student's code continue. */
  | readonly ['settle']
  /**
   * `keptIds`: unless it is 0, the judge has forgotten all other shared objects, and the sandbox must forget them too.
   * `isDirect`: whether the handler must wait for the judge in each call of `world`.
   */
  | readonly [
      kind: 'call',
      handler: number,
      writes: readonly ObjectChange[],
      args: readonly CallArgument[],
      now: number,
      keptIds: readonly number[] | 0,
      isDirect: boolean,
    ]
  /** The response to a request of the sandbox. */
  | readonly [kind: 'drawn', which: number]
  | readonly [kind: 'gave', writes: readonly ObjectChange[], value: EncodedValue]
  | readonly [kind: 'failed', error: ThrownError];

/** An argument for the student's function: a value, the `World` of the node, or a function of the judge. */
export type CallArgument = EncodedValue | readonly ['world'] | readonly ['callback', index: number];

/** The messages that the sandbox sends. */
export type HandlerResult =
  /** The restrictions are active and the student's code has not been loaded yet. */
  | readonly ['ready']
  | readonly [kind: 'loaded', functions: readonly string[]]
  | readonly [kind: 'refused', why: string, frames: readonly string[]]
  | readonly [kind: 'settled', firstUnhandledRejection: ThrownError | null]
  | readonly [kind: 'done', writes: readonly ObjectChange[], value: EncodedValue, wishes: Effects]
  /** The handler threw an error. Its earlier changes and effects count, as in a single process. */
  | readonly [kind: 'threw', error: ThrownError, writes: readonly ObjectChange[], wishes: Effects]
  /** The result of the handler cannot be sent. Judge and sandbox forget all shared objects. */
  | readonly [kind: 'broken', why: string, mistake: ContractMistake | null]
  /** The sandbox cannot apply a change of the judge, for example to a sealed object. It ends after this message. */
  | readonly ['out-of-step']
  /** Sent during a call: requests a random number below `options`. */
  | readonly [kind: 'draw', options: number]
  /** Sent during a call: calls a function that was passed as an argument, or a method of `world`. */
  | readonly [
      kind: 'ask',
      callee: Callee,
      writes: readonly ObjectChange[],
      args: readonly EncodedValue[],
      wishes: Effects,
    ];

/** The index of a function among the arguments, or a method. `isBound` is false after `const { send } = world`. */
export type Callee = number | readonly [method: WorldMethod, isBound: boolean];

export const worldMethods = ['save', 'send', 'setTimer', 'clearTimer', 'choose'] as const;
export type WorldMethod = (typeof worldMethods)[number];

/** The calls of `world` since the last message, in their order. Their arguments are JSON, with `undefinedMark`. */
export type Effects = readonly (readonly [method: WorldMethod, ...args: unknown[]])[];

/** Represents `undefined` in `Effects`. */
export const undefinedMark = '\0';

export interface ThrownError {
  name: string;
  message: string;
  /** The system's error code, such as `ENOSPC`. */
  code?: string;
  /** The function that a `NotWritten` names. */
  handler?: string;
  frames: readonly string[];
  /** If the handler passes on an error of the judge: its position among the `failed` messages of this call. */
  failure?: number;
}

/** After this number of new shared objects, judge and sandbox forget those that the latest calls did not use. */
export const resetAfterObjects = 20_000;
