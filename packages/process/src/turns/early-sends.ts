/** A protocol's rule for messages that may leave before the node's own saves are durable. */
import type { Shape } from '@weekend/protocol';
import type { StateSummary } from '../status.ts';

export interface EarlySends<S extends Shape> {
  /** Messages leave early only while the node saves nothing but these fields. */
  readonly fields: readonly string[];
  /**
   * Returns the message that may leave early instead of `message`, or undefined if `message` has to wait for the disk.
   * `durable` describes the state that the node would have after a power failure.
   */
  limit(message: S['Message'], durable: StateSummary): S['Message'] | undefined;
}
