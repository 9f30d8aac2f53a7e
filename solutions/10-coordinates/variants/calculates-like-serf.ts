/** Uses helpers and Serf's form of the formulas. Chooses a sign for the random axis, and counts missing samples as 0. */
import { type Coordinate, type CoordinateState, type Coordinates, maxError, minHeight } from '@weekend/gossip';
import type { Address } from '@weekend/protocol';

export const coordinates: Coordinates = {
  /** Returns the estimated round-trip time between two members. */
  distance(a, b) {
    const raw = rawDistance(a, b);
    const corrected = raw + a.adjustment + b.adjustment;
    return corrected > 0 ? corrected : raw;
  },

  /** Returns `own` after a spring pushed it away from `other` by `force` seconds. A negative force pulls. */
  applyForce(own, force, other, choose) {
    const difference = own.vector.map((x, i) => x - (other.vector[i] as number));
    const length = Math.hypot(...difference);
    if (length < closest) {
      const axis = choose(own.vector.map((_, i) => i));
      const direction = choose([-1, 1]);
      return { ...own, vector: own.vector.map((x, i) => (i === axis ? x + direction * force : x)) };
    }
    const height = own.height + (force * (own.height + other.height)) / length;
    return {
      ...own,
      vector: own.vector.map((x, i) => x + (force * (difference[i] as number)) / length),
      height: Math.max(height, minHeight),
    };
  },

  /** `from` acknowledged a ping after `seconds`, and sent its coordinate. Improve `state.own`. */
  onRoundTrip(state, from, other, seconds, choose) {
    if (!isValid(other, state.own) || !(seconds >= 0 && seconds <= maxSeconds)) return;
    const time = Math.max(filterLatency(state, from, seconds), closest);
    const { own } = state;

    const weight = own.error / Math.max(own.error + other.error, closest);
    const estimate = coordinates.distance(own, other);
    const wrong = Math.abs(estimate - time) / time;
    const error = wrong * caution * weight + own.error * (1 - caution * weight);
    const moved = coordinates.applyForce(own, caution * weight * (time - estimate), other, choose);
    state.own = { ...moved, error: Math.min(error, maxError) };

    state.adjustmentSamples.push(time - rawDistance(state.own, other));
    if (state.adjustmentSamples.length > adjustmentWindow) state.adjustmentSamples.shift();
    const sum = state.adjustmentSamples.reduce((total, sample) => total + sample, 0);
    state.own.adjustment = sum / (2 * adjustmentWindow);
  },
};

/** How far one measurement can change the position and the error: `cc` and `ce` in the paper. */
const caution = 0.25;
/** Below this distance, two positions are the same. */
const closest = 1e-6;
const maxSeconds = 10;
const adjustmentWindow = 20;
const latencyWindow = 3;

const rawDistance = (a: Coordinate, b: Coordinate): number =>
  Math.hypot(...a.vector.map((x, i) => x - (b.vector[i] as number))) + a.height + b.height;

/** Returns the median of the last three round-trip times, so that a single slow one changes nothing. */
function filterLatency(state: CoordinateState, from: Address, seconds: number): number {
  const latencies = [...(state.latencies[from] ?? []), seconds].slice(-latencyWindow);
  state.latencies[from] = latencies;
  return latencies.toSorted((a, b) => a - b)[Math.floor(latencies.length / 2)] as number;
}

/** Returns whether a received coordinate can be used. Its sender can be broken, or run other software. */
const isValid = ({ vector, height, error, adjustment }: Coordinate, own: Coordinate): boolean =>
  vector.length === own.vector.length && [...vector, height, error, adjustment].every(Number.isFinite);
