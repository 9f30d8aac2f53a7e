/** The scenes of stage 10. Their texts and tables show times in milliseconds. */
import { type Coordinate, type CoordinateState, type Coordinates, initialCoordinates } from '@weekend/gossip';
import { regionTimes } from '@weekend/grading/region-times';
import { Random } from '@weekend/simulator';
import type { Scenes } from '../../scenes/scene.ts';
import { tableRun } from '../../scenes/table-run.ts';

/** Returns a coordinate on the first axis. */
function at(seconds: number): Coordinate {
  const { own } = initialCoordinates();
  return { ...own, vector: own.vector.with(0, seconds) };
}

const ms = (seconds: number): number => Math.round(seconds * 1000);
const first = <T>(options: readonly T[]): T => options[0] as T;

/** Lets a member at 100 ms measure these times to a member at the origin. Returns its coordinate. */
function afterPings(stage: Coordinates, times: readonly number[], other = at(0)): Coordinate {
  const state: CoordinateState = { ...initialCoordinates(), own: at(0.1) };
  for (const seconds of times) stage.onRoundTrip(state, 'n2', other, seconds, first);
  return state.own;
}

const placeOf = ({ vector }: Coordinate): number => ms(Math.hypot(...vector));

/** Pairs of `regionTimes`, by the names of the regions. */
const pairs = [
  ['asia-northeast1', 2, 'europe-west1', 8],
  ['asia-northeast1', 2, 'us-west1', 18],
  ['europe-west1', 8, 'us-west1', 18],
] as const;

/** Lets each region ping 100 random others. Returns their coordinates. */
function mapRegions(stage: Coordinates): Coordinate[] {
  const random = new Random(1, 'map');
  const states = regionTimes.map(initialCoordinates);
  for (let round = 0; round < 100; round++)
    for (const [i, state] of states.entries()) {
      const other = (i + random.between(1, states.length - 1)) % states.length;
      const { own } = states[other] as CoordinateState;
      stage.onRoundTrip(state, `n${other}`, own, Number(regionTimes[i]?.[other]) / 1000, (all) => random.pick(all));
    }
  return states.map(({ own }) => own);
}

export const scenes: Scenes<Coordinates> = {
  distance: {
    begins: ['distance'],
    play(stage) {
      const estimate: number | undefined = stage.distance({ ...at(0.1), height: 0.005 }, { ...at(0), height: 0.005 });
      return estimate === undefined ? { outcome: 'before' } : ms(estimate) === 110 ? { outcome: 'after' } : undefined;
    },
  },
  spring: {
    begins: ['applyForce'],
    play(stage) {
      const moved: Coordinate | undefined = stage.applyForce(at(0.1), -0.02, at(0), first);
      return !moved ? { outcome: 'before' } : placeOf(moved) === 80 ? { outcome: 'after' } : undefined;
    },
  },
  'random-direction': {
    play(stage) {
      const random = new Random(1, 'direction');
      const place = placeOf(stage.applyForce(at(0), 0.02, at(0), (all) => random.pick(all)));
      return Number.isNaN(place) ? { outcome: 'before' } : place === 20 ? { outcome: 'after' } : undefined;
    },
  },
  confidence: {
    begins: ['onRoundTrip'],
    play(stage) {
      const places = mapRegions(stage);
      const rows = pairs.map(([one, a, other, b]) => [
        `${one} – ${other}`,
        `${ms(stage.distance(places[a] as Coordinate, places[b] as Coordinate))} ms`,
        `${Math.round(Number(regionTimes[a]?.[b]))} ms`,
      ]);
      const isClose = ([, found = '', real = '']: string[]): boolean =>
        Math.abs(Number.parseInt(found, 10) / Number.parseInt(real, 10) - 1) < 0.3;
      const outcomes = { before: places.every((each) => placeOf(each) === 0), after: rows.every(isClose) };
      return tableRun(outcomes, [['', 'distance', 'ping'], ...rows]);
    },
  },
  'invalid-data': {
    play(stage) {
      const place = placeOf(afterPings(stage, [0.1], at(Number.NaN)));
      return Number.isNaN(place) ? { outcome: 'before' } : place === 100 ? { outcome: 'after' } : undefined;
    },
  },
  'latency-filter': {
    play(stage) {
      const moved = Math.abs(placeOf(afterPings(stage, [0.1, 0.1, 0.1, 2])) - 100);
      return Number.isNaN(moved) ? undefined : { outcome: moved > 5 ? 'before' : 'after', values: { moved } };
    },
  },
  adjustment: {
    play(stage) {
      const { adjustment } = afterPings(stage, Array(20).fill(0.15), { ...at(0), error: 100 });
      if (adjustment === 0) return { outcome: 'before' };
      return adjustment > 0 ? { outcome: 'after', values: { adjustment: ms(adjustment) } } : undefined;
    },
  },
};
