/** Limits what a handler can produce, for example a state of a hundred megabytes or a million messages in one call. */

import { tooManyEffectsError, tooMuchDataError } from '@weekend/protocol/contract-violation';
import { maxEffects } from '../sandbox-limits.ts';

const { values } = Object;
const maxBytes = 8 * 2 ** 20;

/** The approximate size of a value or a field. */
const bytesOfAPart = 16;

/**
 * Checks the arguments of a handler after its call. Throws if the state is too large, or if `world` has recorded too
 * many effects.
 */
export function checkOutputSize(args: readonly unknown[]): void {
  for (const arg of args) {
    if (typeof arg !== 'object' || arg === null) continue;
    const { saves, sends, timers } = arg as Partial<Record<'saves' | 'sends' | 'timers', unknown>>;
    if (Array.isArray(saves) && Array.isArray(sends) && Array.isArray(timers)) {
      if (saves.length + sends.length + timers.length > maxEffects) throw tooManyEffectsError(maxEffects);
    } else if (bytesOf(arg, maxBytes) > maxBytes) throw tooMuchDataError();
  }
}

/** Returns the approximate size of a value. Stops counting above `most`. Each object counts once. */
function bytesOf(value: object, most: number): number {
  const visited = new Set<object>();
  const queue: unknown[] = [value];
  let bytes = 0;
  while (queue.length > 0 && bytes <= most) {
    const part = queue.pop();
    bytes += bytesOfAPart + (typeof part === 'string' ? part.length : 0);
    if (typeof part !== 'object' || part === null || visited.has(part)) continue;
    visited.add(part);
    // Checks the length of an array before its content.
    if (Array.isArray(part) && part.length * bytesOfAPart > most) return Number.POSITIVE_INFINITY;
    // `for … in` would be slower, because V8 compiles it again for objects with different fields.
    for (const each of values(part)) queue.push(each);
  }
  return bytes;
}
