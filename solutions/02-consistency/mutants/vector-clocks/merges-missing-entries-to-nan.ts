/** Passes a missing entry to `Math.max`, which then returns NaN. */
import type { Consistency } from '@weekend/consistency';
import { consistency as reference } from '../../consistency.ts';

export const consistency: Consistency = {
  ...reference,

  mergeClocks: (a, b) =>
    Object.fromEntries(Object.keys({ ...a, ...b }).map((name) => [name, Math.max(Number(a[name]), Number(b[name]))])),
};
