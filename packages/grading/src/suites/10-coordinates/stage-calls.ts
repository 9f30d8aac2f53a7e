/** Calls the student's functions and checks general rules: results must be valid, and arguments must not change. */

import {
  type Choose,
  type Coordinate,
  type CoordinateState,
  type Coordinates,
  initialCoordinates,
  maxError,
  minHeight,
} from '@weekend/gossip';
import type { Random } from '@weekend/simulator';
import { callStage } from '../../call-stage.ts';
import { findMistake } from '../../find-mistake.ts';
import type { RuleViolation } from '../../suite.ts';
import { failure } from './check.ts';
import { dimensions, formatCoordinate, formatFields, formatTime } from './format.ts';
import type { Call } from './texts/values.ts';

/** A coordinate whose vector begins with these numbers. The other ones are 0. */
export const coordinate = (position: readonly number[], more: Partial<Coordinate> = {}): Coordinate => ({
  vector: Array.from({ length: dimensions }, (_, i) => position[i] ?? 0),
  height: minHeight,
  error: maxError,
  adjustment: 0,
  ...more,
});

/** Only `replay` and the JSON show `story`. The text of each mistake has the numbers that a report needs. */
export function findMistakeWithoutEvents(run: () => void, story: readonly string[]): RuleViolation | undefined {
  const violation = findMistake(run, story);
  return violation && { ...violation, events: [] };
}

const chooseWith =
  (random: Random): Choose =>
  (options) =>
    random.pick(options);

/** `amount`: the force, or the measured time of a ping to the member `from`. */
export function describeCall(name: string, own: Coordinate, other: Coordinate, amount?: number, from = ''): Call {
  const [a, b, time] = [formatCoordinate(own), formatCoordinate(other), amount === undefined ? '' : formatTime(amount)];
  const args = from ? [from, b, time] : time ? [`own: ${a}`, `force: ${time}`, `other: ${b}`] : [a, b];
  const call = `${name}(${args.join('; ')})`;
  return { name, amount: time, call, coordinates: [formatFields(own), formatFields(other)] };
}

/** Throws if the result is not a finite number, or if it differs from the formula of the task and `isCompared`. */
export function callDistance(stage: Coordinates, a: Coordinate, b: Coordinate, isCompared = false): number {
  const call = (): Call => describeCall('distance', a, b);
  const result = unchanged(call, [a, b], (own) => stage.distance(...own));
  const sum = rawDistance(a, b) + a.adjustment + b.adjustment;
  const expected = sum > 0 ? sum : rawDistance(a, b);
  if (Number.isFinite(result) && (!isCompared || Math.abs(result - expected) < 1e-9)) return result;
  const times = { result: formatTime(result), expected: formatTime(expected), gap: formatTime(gap(a, b)) };
  throw failure('wrong-distance', { ...call(), ...times, isNegative: sum <= 0 });
}

export type Push = readonly [own: Coordinate, force: number, other: Coordinate];

export function callApplyForce(stage: Coordinates, [own, force, other]: Push, random: Random): Coordinate {
  const call = (): Call => describeCall('applyForce', own, other, force);
  const result = unchanged(call, [own, other], ([a, b]) => stage.applyForce(a, force, b, chooseWith(random)));
  checkValid(call, result);
  if (result.error !== own.error || result.adjustment !== own.adjustment) throw failure('other-field-changed', call());
  return result;
}

/** One member, with the student's functions and its own state. */
export class Member {
  state: CoordinateState;
  readonly #stage: Coordinates;
  readonly #choose: Choose;
  readonly #story: string[] | undefined;

  /** `story` receives a line for each measurement. */
  constructor(stage: Coordinates, random: Random, own: Coordinate = coordinate([]), story?: string[]) {
    this.#stage = stage;
    this.#choose = chooseWith(random);
    this.#story = story;
    this.state = { ...initialCoordinates(), own };
  }

  get own(): Coordinate {
    return this.state.own;
  }

  /** This member pings `name`, which replies after `seconds` with the coordinate `other`. */
  measures(name: string, other: Coordinate, seconds: number, validate = checkValid): void {
    const before = { ...this.own, vector: [...this.own.vector] };
    const call = (): Call => describeCall('onRoundTrip', before, other, seconds, name);
    unchanged(call, [other], ([copy]) => this.#stage.onRoundTrip(this.state, name, copy, seconds, this.#choose));
    validate(call, this.own);
    this.#story?.push(`${call().call} → ${formatCoordinate(this.own)}`);
  }

  estimates(other: Coordinate): number {
    return callDistance(this.#stage, this.own, other);
  }
}

function unchanged<Given extends Coordinate[], T>(call: () => Call, given: [...Given], act: (copies: Given) => T): T {
  const story = () => [call().call];
  return callStage(given as Given, act, () => failure('argument-changed', call()), story);
}

function checkValid(call: () => Call, value: Coordinate): void {
  const invalid = findInvalidField(value);
  if (invalid) throw failure('not-a-coordinate', { ...call(), ...invalid });
}

/** The value can be anything, because the student's code returned it. */
export function findInvalidField(value: Coordinate | undefined): { field: string; value: string } | undefined {
  if (!Array.isArray(value?.vector)) return { field: 'vector', value: String(value?.vector) };
  const { vector, height, error, adjustment } = value;
  if (vector.length !== dimensions) return { field: 'vector.length', value: `${vector.length}` };
  const numbers = [...vector, height, error, adjustment];
  const at = numbers.findIndex((each) => !Number.isFinite(each));
  const field = ['height', 'error', 'adjustment'][at - dimensions] ?? `vector[${at}]`;
  return at < 0 ? undefined : { field, value: String(numbers[at]) };
}

/** Returns the distance of two coordinates without their adjustments. */
export const rawDistance = (a: Coordinate, b: Coordinate): number => gap(a, b) + a.height + b.height;

/** Returns the distance between two positions. */
export const gap = (a: Coordinate, b: Coordinate): number =>
  Math.hypot(...a.vector.map((x, i) => x - (b.vector[i] as number)));
