/** A correct file after step 6. `npm run stubs` generates it. */
import { type Coordinates, maxError, minHeight } from '@weekend/gossip';

export const coordinates: Coordinates = {
  distance(a, b) {
    const difference = a.vector.map((x, i) => x - (b.vector[i] ?? 0));
    const length = Math.hypot(...difference);
    // A height is the delay of a member's own link. Each packet crosses both links, so the heights add up.
    const plain = length + a.height + b.height;
    const total = plain + a.adjustment + b.adjustment;
    // Adjustments can be negative, but a round trip cannot.
    return total > 0 ? total : plain;
  },

  applyForce(own, force, other, choose) {
    const difference = own.vector.map((x, i) => x - (other.vector[i] ?? 0));
    const length = Math.hypot(...difference);
    // All members start at the same point, where no direction exists. A random one separates them.
    if (length < 0.000001) {
      const axis = choose(own.vector.map((_, i) => i));
      return { ...own, vector: own.vector.map((x, i) => (i === axis ? x + force : x)) };
    }
    const moved = { ...own, vector: own.vector.map((x, i) => x + (force * (difference[i] ?? 0)) / length) };
    // A new height is proportional to the old ones. Without the minimum, heights of 0 could never grow again.
    moved.height = Math.max(own.height + (force * (own.height + other.height)) / length, minHeight);
    return moved;
  },

  onRoundTrip(state, from, other, seconds, choose) {
    if (!Number.isFinite(seconds) || seconds < 0 || seconds > 10) return;
    if (other.vector.length !== state.own.vector.length) return;
    // One `NaN` would spread with each ping, until no member has a usable coordinate.
    if (![...other.vector, other.height, other.error, other.adjustment].every((x) => Number.isFinite(x))) return;
    const times = [...(state.latencies[from] ?? []), seconds].slice(-3);
    state.latencies[from] = times;
    const sorted = [...times].sort((a, b) => a - b);
    // The median of three ignores one slow ping, but follows a route that has really changed.
    const time = Math.max(sorted[Math.floor(sorted.length / 2)] ?? seconds, 0.000001);
    const estimate = coordinates.distance(state.own, other);
    const errorSum = Math.max(state.own.error + other.error, 0.000001);
    // Vivaldi, Figure 3: the less reliable member moves more, so a new member hardly disturbs the map.
    const weight = state.own.error / errorSum;
    // Vivaldi, Figure 3: an estimate that is too short pushes the members apart. 0.25 damps oscillation.
    const force = 0.25 * weight * (time - estimate);
    state.own = coordinates.applyForce(state.own, force, other, choose);
    const wrong = Math.abs(estimate - time) / time;
    state.own.error = Math.min(state.own.error + 0.25 * weight * (wrong - state.own.error), maxError);
  },
};
