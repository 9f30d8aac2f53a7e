/** Calculates each sample from `seconds` instead of the time that step 6 has chosen, so one slow ping spoils the adjustment. */
import type { Coordinates } from '@weekend/gossip';
import { coordinates as reference } from '../../coordinates.ts';
import { median } from '../../mutant-helpers.ts';

export const coordinates: Coordinates = {
  ...reference,
  onRoundTrip(state, from, other, seconds, choose) {
    const before = state.adjustmentSamples;
    reference.onRoundTrip(state, from, other, seconds, choose);
    const samples = state.adjustmentSamples;
    if (samples === before) return;
    samples.push((samples.pop() ?? 0) + seconds - median(state.latencies[from] ?? []));
    state.own.adjustment = samples.reduce((sum, sample) => sum + sample, 0) / samples.length / 2;
  },
};
