/** The faults of a plan and their times. Plain data, so a plan can be generated, stored and shortened. */
import type { Address, Millis } from '@weekend/protocol';
import type { Network } from './network-settings.ts';

export type Fault = { at: Millis } & TimedFault;

export type TimedFault =
  | Crash
  /** Starts a stopped node. On a running node, it cancels a planned crash that has not happened yet. */
  | { kind: 'restart'; node: Address }
  /** A paused node receives no messages and its timers do not fire. Everything is delivered when it resumes, timers first. */
  | { kind: 'pause' | 'resume'; node: Address }
  /** Cuts or restores a link in one direction. A message is lost if the link is cut when it is sent or when it arrives. */
  | { kind: 'cut' | 'join'; from: Address; to: Address }
  /** Nodes reach only nodes in their own group. Nodes that are not listed form one more group. Replaces earlier cuts. */
  | { kind: 'partition'; groups: readonly (readonly Address[])[] }
  /** Reconnects all links. */
  | { kind: 'heal' }
  /** Changes the speed of a clock, after an optional jump ahead. */
  | { kind: 'skew'; node: Address; rate: number; ahead?: Millis }
  | { kind: 'network'; network: Network };

export interface Crash {
  kind: 'crash';
  node: Address;
  /** The point at which the node crashes. Default: at once. */
  aim?: CrashPoint;
}

/**
 * A point within a handler call, counted from the time of the fault. A handler call saves once, even if it calls `save`
 * several times. A crash before the save loses all effects of the call; a crash after it loses the messages; a crash
 * after the first of two messages loses the second.
 */
export interface CrashPoint {
  when: 'before' | 'after';
  what: 'save' | 'send';
  /** The number of saves or sends until the crash: 1 is the next one. */
  nth: number;
}
