/** A correct file after step 5. `npm run stubs` generates it. */
import { type Coordinate, type CoordinateState, type Coordinates, maxError, minHeight } from '@weekend/gossip';

export const coordinates: Coordinates = {
  distance(a, b) {
    const raw = rawDistance(a, b);
    const corrected = raw + a.adjustment + b.adjustment;
    return corrected > 0 ? corrected : raw;
  },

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

  onRoundTrip(state, from, other, seconds, choose) {
    if (!isValid(other, state.own) || !(seconds >= 0 && seconds <= maxSeconds)) return;
    const time = Math.max(seconds, closest);
    const { own } = state;

    const weight = own.error / Math.max(own.error + other.error, closest);
    const estimate = coordinates.distance(own, other);
    const wrong = Math.abs(estimate - time) / time;
    const error = wrong * caution * weight + own.error * (1 - caution * weight);
    const moved = coordinates.applyForce(own, caution * weight * (time - estimate), other, choose);
    state.own = { ...moved, error: Math.min(error, maxError) };
  },
};

const caution = 0.25;
const closest = 1e-6;
const maxSeconds = 10;

const rawDistance = (a: Coordinate, b: Coordinate): number =>
  Math.hypot(...a.vector.map((x, i) => x - (b.vector[i] as number))) + a.height + b.height;

const isValid = ({ vector, height, error, adjustment }: Coordinate, own: Coordinate): boolean =>
  vector.length === own.vector.length && [...vector, height, error, adjustment].every(Number.isFinite);
