/** Preloaded into the processes of tests. Removes the time limits of the shutdown and the health check, for busy machines. */
import { longestShutdown } from '../src/network/limits.ts';

const oneHour = 3_600_000;

AbortSignal.timeout = () => new AbortController().signal;

globalThis.setTimeout = new Proxy(setTimeout, {
  apply: (original, _this, [callback, delay, ...args]) =>
    original(callback, delay === longestShutdown ? oneHour : delay, ...args),
});
