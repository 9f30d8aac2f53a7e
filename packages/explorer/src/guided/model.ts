/** What the guided runs check, and what they can find. */
import type { Shape } from '@weekend/protocol';
import type { ExploreOptions } from '../options.ts';
import type { Found, Run } from '../verdict.ts';

export interface Model extends ExploreOptions<Shape> {
  eventually?: Eventually<Shape> | undefined;
}

/** What must become true in every run after the faults end. Lost messages stay lost, but all new ones arrive. */
export interface Eventually<S extends Shape, Past extends object = object> {
  name: string;
  /** Up to this many nodes stop and never restart. Default: 0. */
  down?: number;
  /** Whether the clients repeat their `injections` until `check` passes. Default: each is sent `times` times. */
  clientsRetry?: boolean;
  /** Gets the states of the running nodes. Returns what is still missing, or undefined if nothing is. */
  check(states: readonly S['State'][], past: Readonly<Past>): string | undefined;
}

/** A run in which the check of `eventually` has not passed. */
export interface Stuck {
  kind: 'stuck';
  rule: string;
  message: string;
  run: Run<Shape>;
  /** The number of events after the faults. */
  waitedEvents: number;
  /** Whether no message, timer or request is left. */
  isIdle: boolean;
}

export type Failure = Found<Shape> | Stuck;
