/** A node's clock: milliseconds since 1970. It never goes backwards while the node runs. */
import { performance } from 'node:perf_hooks';
import type { Millis } from '@weekend/protocol';

export type Clock = () => Millis;

/** Does not use `Date.now()`, which jumps when the system time is changed. */
export const realClock: Clock = () => performance.timeOrigin + performance.now();
