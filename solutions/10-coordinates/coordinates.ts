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
    // why: A height is the delay of a member's own link. Each packet crosses both links, so the heights add up.
    const plain = length + a.height + b.height;
    const total = plain + a.adjustment + b.adjustment;
    // why: Adjustments can be negative, but a round trip cannot.
    return total > 0 ? total : plain;
  },

  // step 2
  /** Returns `own` after a spring pushed it away from `other` by `force` seconds. A negative force pulls. */
  applyForce(own, force, other, choose) {
    // stub: move a coordinate away from another one, or towards it
    const difference = own.vector.map((x, i) => x - (other.vector[i] ?? 0));
    const length = Math.hypot(...difference);
    // step 3
    // why: All members start at the same point, where no direction exists. A random one separates them.
    if (length < 0.000001) {
      const axis = choose(own.vector.map((_, i) => i));
      return { ...own, vector: own.vector.map((x, i) => (i === axis ? x + force : x)) };
    }
    const moved = { ...own, vector: own.vector.map((x, i) => x + (force * (difference[i] ?? 0)) / length) };
    // step 3
    // why: A new height is proportional to the old ones. Without the minimum, heights of 0 could never grow again.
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
    // why: One `NaN` would spread with each ping, until no member has a usable coordinate.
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
    // why: The median of three ignores one slow ping, but follows a route that has really changed.
    const time = Math.max(sorted[Math.floor(sorted.length / 2)] ?? seconds, 0.000001);
    const estimate = coordinates.distance(state.own, other);
    const errorSum = Math.max(state.own.error + other.error, 0.000001);
    // why: Vivaldi, Figure 3: the less reliable member moves more, so a new member hardly disturbs the map.
    const weight = state.own.error / errorSum;
    // why: Vivaldi, Figure 3: an estimate that is too short pushes the members apart. 0.25 damps oscillation.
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
    // why: Serf's addition: no map fits all real times. Each of two members corrects half of its mean error.
    state.own.adjustment = sum / state.adjustmentSamples.length / 2;
  },
};
