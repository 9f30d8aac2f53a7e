/**
 * A recorded simulation as plain data. One member crashes or pauses. The recording shows which status the other members assign to
 * it, and their messages about it.
 */
import type { Status } from '@weekend/gossip';

export type Story = 'crash' | 'pause';

export interface Frame {
  /** For each member, the status that it assigns to the observed member. */
  opinions: readonly Status[];
  /** The messages with news about the observed member since the previous frame, by the positions of sender and receiver. */
  news: readonly (readonly [from: number, to: number])[];
}

export interface Recording {
  /** The position of the member that crashes or pauses. */
  subject: number;
  frames: readonly Frame[];
}

export const memberCount = 30;
/** The time between two frames, and the time before the member crashes or pauses, in milliseconds. */
export const frameTime = 100;
export const quietTime = 2_000;
