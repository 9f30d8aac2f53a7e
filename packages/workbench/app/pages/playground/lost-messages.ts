/** Lost messages stay on the ring for a moment, so that the loss is visible. */
import type { LostView, RunEvent } from '../../../run/index.ts';

export interface LostMessage extends LostView {
  /** The time at which the message was first shown, by the page's clock. Undefined while the run is paused. */
  since: number | undefined;
}

/** The time in milliseconds for which a message stays visible while the run plays. */
const moment = 1100;

/** The largest number of visible messages, because an unreliable network would fill the ring. */
const most = 40;

let broken: readonly LostMessage[] = [];
let seen: number | undefined;

export function forgetLost(): void {
  broken = [];
  seen = undefined;
}

/** Adds the lost messages of new events. Call this when the run has moved to event `index`. */
export function addLostMessage(index: number, newEvents: readonly RunEvent[], flows: boolean): void {
  if (index === seen) return;
  seen = index;
  const newlyLost = (flows ? newEvents : newEvents.filter((each) => each.index === index)).flatMap(({ lost }) => lost);
  const since = flows ? performance.now() : undefined;
  const old = flows ? broken.filter((each) => each.since !== undefined) : [];
  broken = [...old, ...newlyLost.map((each) => ({ ...each, since }))].slice(-most);
}

/** Returns the messages that are visible at the time `now` of the page's clock. */
export function visibleLostMessages(now: number): readonly LostMessage[] {
  broken = broken.filter(({ since }) => since === undefined || now - since <= moment);
  return broken;
}

/** Returns false for a broken link or a crash while the run plays. The picture shows both, and their many notes would overlap. */
export const showsReason = ({ since, why }: LostMessage): boolean => since === undefined || why === 'lost';

/** Returns the opacity from 1 to 0. It decreases in the last third. */
export const strength = ({ since }: LostMessage, now: number): number =>
  since === undefined ? 1 : Math.min(1, Math.max(0, (3 * (moment - (now - since))) / moment));
