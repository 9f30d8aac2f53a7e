/** Replaces the global timers and random numbers, so that a node's code runs unchanged and a seed always gives the same run. */
import crypto from 'node:crypto';
import { syncBuiltinESMExports } from 'node:module';
import type { Random } from '@weekend/simulator';
import type { TimedEvent, VirtualTime } from './virtual-time.ts';

/** Returns a function that restores the globals. */
export function replaceGlobals(time: VirtualTime, random: Random): () => void {
  const randomBytes = (length: number) => Buffer.from(Array.from({ length }, () => random.below(256)));
  const undoSteps = [
    replace(globalThis, {
      setTimeout: (run: () => void, delay = 1) => time.after(Math.max(1, delay), run),
      setImmediate: (run: () => void) => time.after(0, run),
      setInterval(run: () => void, delay: number) {
        const first: TimedEvent = time.after(delay, () => {
          time.after(delay, () => first.run?.());
          run();
        });
        return first;
      },
      clearTimeout: cancel,
      clearImmediate: cancel,
      clearInterval: cancel,
    }),
    replace(performance, { now: () => time.now }),
    replace(Math, { random: () => random.below(2 ** 32) / 2 ** 32 }),
    replace(crypto, {
      randomBytes,
      randomUUID: () =>
        randomBytes(16)
          .toString('hex')
          .replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-'),
    }),
  ];
  syncBuiltinESMExports();
  return () => {
    for (const undo of undoSteps) undo();
    syncBuiltinESMExports();
  };
}

function cancel(event: TimedEvent | undefined): void {
  if (event) event.run = undefined;
}

function replace(target: object, fields: object): () => void {
  const before = Object.keys(fields).map((name) => [name, Reflect.get(target, name)]);
  const define = ([name, value]: unknown[]) =>
    Object.defineProperty(target, String(name), { value, writable: true, configurable: true });
  Object.entries(fields).forEach(define);
  return () => before.forEach(define);
}
