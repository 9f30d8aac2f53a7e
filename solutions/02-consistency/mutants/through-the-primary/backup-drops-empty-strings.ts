/** The backup stores `value || null`, so an empty string is lost when the primary dies. */
import type { Consistency } from '@weekend/consistency';
import { consistency as reference } from '../../consistency.ts';

export const consistency: Consistency = {
  ...reference,

  onReplicate: (state, from, replicate, world) =>
    reference.onReplicate(state, from, { ...replicate, value: replicate.value || null }, world),
};
