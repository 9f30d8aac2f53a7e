/**
 * A large field that a protocol saves in chunks, such as a snapshot. The node can write finished chunks to the disk
 * before it saves the field.
 */
import type { ChunkedField } from '@weekend/log-store';
import type { Shape } from '@weekend/protocol';

export interface UpcomingChunks<S extends Shape> extends ChunkedField {
  /** Returns the chunks of the next save that are complete so far. */
  upcoming(state: S['State']): readonly string[];
  /** The timer with which the protocol creates the next chunk. It fires only when the earlier chunks are on the disk. */
  readonly timer: S['Timer'];
}
