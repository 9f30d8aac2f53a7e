/**
 * 10 · Network coordinates (Vivaldi: Dabek, Cox, Kaashoek, Morris, 2004).
 *
 * All times are in seconds.
 */
import { type Coordinates, maxError, minHeight } from '@weekend/gossip';

export const coordinates: Coordinates = {
  // step 1
  /** Returns the estimated round-trip time between two members. */
  distance(a, b) {
    // stub: estimate the round-trip time between two members
    const difference = a.vector.map((x, i) => x - (b.vector[i] ?? 0));
    const length = Math.hypot(...difference);
    const plain = length + a.height + b.height;
    const total = plain + a.adjustment + b.adjustment;
    return total > 0 ? total : plain;
  },

  // step 2
  /** Returns `own` after a spring pushed it away from `other` by `force` seconds. A negative force pulls. */
  applyForce(own, force, other, choose) {
    // stub: move a coordinate away from another one, or towards it
    const difference = own.vector.map((x, i) => x - (other.vector[i] ?? 0));
    const length = Math.hypot(...difference);
    // step 3
    if (length < 0.000001) {
      const axis = choose(own.vector.map((_, i) => i));
      return { ...own, vector: own.vector.map((x, i) => (i === axis ? x + force : x)) };
    }
    const moved = { ...own, vector: own.vector.map((x, i) => x + (force * (difference[i] ?? 0)) / length) };
    // step 3
    moved.height = Math.max(own.height + (force * (own.height + other.height)) / length, minHeight);
    return moved;
  },

  // step 4
  /** `from` acknowledged a ping after `seconds`, and sent its coordinate. Improve `state.own`. */
  onRoundTrip(state, from, other, seconds, choose) {
    // stub: improve the coordinate of this member with a measured round trip
    // step 5
    if (!Number.isFinite(seconds) || seconds < 0 || seconds > 10) return;
    // step 5
    if (other.vector.length !== state.own.vector.length) return;
    // step 5
    if (![...other.vector, other.height, other.error, other.adjustment].every((x) => Number.isFinite(x))) return;
    // step 6
    const times = [...(state.latencies[from] ?? []), seconds].slice(-3);
    // step 6
    state.latencies[from] = times;
    // step 6
    const sorted = [...times].sort((a, b) => a - b);
    // step 4 only: const time = seconds;
    // step 5 only: const time = Math.max(seconds, 0.000001);
    // step 6
    const time = Math.max(sorted[Math.floor(sorted.length / 2)] ?? seconds, 0.000001);
    const estimate = coordinates.distance(state.own, other);
    const errorSum = Math.max(state.own.error + other.error, 0.000001);
    const weight = state.own.error / errorSum;
    const force = 0.25 * weight * (time - estimate);
    state.own = coordinates.applyForce(state.own, force, other, choose);
    const wrong = Math.abs(estimate - time) / time;
    state.own.error = Math.min(state.own.error + 0.25 * weight * (wrong - state.own.error), maxError);
    // step 7
    const plain = coordinates.distance({ ...state.own, adjustment: 0 }, { ...other, adjustment: 0 });
    // step 7
    state.adjustmentSamples = [...state.adjustmentSamples, time - plain].slice(-20);
    // step 7
    const sum = state.adjustmentSamples.reduce((total, sample) => total + sample, 0);
    // step 7
    state.own.adjustment = sum / state.adjustmentSamples.length / 2;
  },
};
