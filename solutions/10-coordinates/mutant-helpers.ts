/** Helpers for the mutants and variants: Serf's form of the algorithm, with other rules. */

import { type Coordinate, type CoordinateState, type Coordinates, maxError } from '@weekend/gossip';
import type { Address } from '@weekend/protocol';
import { coordinates as likeSerf } from './variants/calculates-like-serf.ts';

export interface Rules {
  isValid(other: Coordinate, own: Coordinate, seconds: number): boolean;
  /** Returns the round-trip time that is used instead of the measured one. */
  filter(state: CoordinateState, from: Address, seconds: number): number;
  /**
   * Returns a number from 0 to 1. One measurement corrects `weight` × `step` of the difference between the measured and
   * the estimated time.
   */
  weight(own: Coordinate, other: Coordinate): number;
  step: number;
  error(before: number, wrong: number, weight: number): number;
  /** Returns the new adjustment. `difference`: the measured time minus the distance without adjustments. */
  adjust(state: CoordinateState, difference: number): number;
}

const usual: Rules = {
  isValid: ({ vector, height, error, adjustment }, own, seconds) =>
    seconds >= 0 &&
    seconds <= 10 &&
    vector.length === own.vector.length &&
    [...vector, height, error, adjustment].every(Number.isFinite),
  filter: (state, from, seconds) => median(lastTimes(state, from, seconds, 3)),
  weight: (own, other) => own.error / Math.max(own.error + other.error, 1e-6),
  step: 0.25,
  error: (before, wrong, weight) => Math.min(wrong * 0.25 * weight + before * (1 - 0.25 * weight), maxError),
  adjust(state, difference) {
    state.adjustmentSamples = [...state.adjustmentSamples, difference].slice(-20);
    return state.adjustmentSamples.reduce((sum, sample) => sum + sample, 0) / 40;
  },
};

/** Returns that form with some rules replaced. `functions`: its `distance` or `applyForce`, if they differ too. */
export function withRules(changed: Partial<Rules>, functions: Partial<Coordinates> = {}): Coordinates {
  const rules = { ...usual, ...changed };
  const stage: Coordinates = {
    ...likeSerf,
    ...functions,
    onRoundTrip(state, from, other, seconds, choose) {
      if (!rules.isValid(other, state.own, seconds)) return;
      const time = Math.max(rules.filter(state, from, seconds), 1e-6);
      const weight = rules.weight(state.own, other);
      const estimate = stage.distance(state.own, other);
      const error = rules.error(state.own.error, Math.abs(estimate - time) / time, weight);
      const moved = stage.applyForce(state.own, rules.step * weight * (time - estimate), other, choose);
      state.own = { ...moved, error };
      const plain = (coordinate: Coordinate) => ({ ...coordinate, adjustment: 0 });
      state.own.adjustment = rules.adjust(state, time - stage.distance(plain(state.own), plain(other)));
    },
  };
  return stage;
}

/** Stores a round-trip time of the member `from`. Returns its last `count` times, the oldest first. */
export function lastTimes(state: CoordinateState, from: Address, seconds: number, count: number): number[] {
  const times = [...(state.latencies[from] ?? []), seconds].slice(-count);
  state.latencies[from] = times;
  return times;
}

export const median = (times: readonly number[]): number =>
  times.toSorted((a, b) => a - b)[Math.floor(times.length / 2)] as number;
