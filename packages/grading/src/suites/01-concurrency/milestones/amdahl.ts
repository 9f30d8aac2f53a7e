/** Tests Amdahl's law: the part of a job that cannot be divided limits the speed-up, however many workers there are. */

import { Random } from '@weekend/simulator';
import { runStageCode } from '../../../stage-errors.ts';
import { check } from '../check.ts';
import { testOf } from '../coroutine-test.ts';
import { shown } from '../lists.ts';

export const amdahl = testOf(async (_scenario, stage, { seed, seeds }) => {
  const random = new Random(seed, 'amdahl');
  const draw = () => [random.between(0, 1000) / 1000, random.between(1, 1000)] as const;
  for (const [share, workers] of [...table, ...Array.from({ length: seeds }, draw)]) {
    const speedUp = 1 / (1 - share + share / workers);
    const result = runStageCode(() => stage.speedUp(share, workers));
    const [expected, seconds] = [Number(speedUp.toFixed(3)), Number((100 / speedUp).toPrecision(4))];
    const values = { share, workers, found: shown(result), expected, seconds };
    check(typeof result === 'number' && Math.abs(result - speedUp) <= 0.0006 * speedUp, 'wrong-speed-up', values);
  }
});

/** Pairs of a parallel share and a number of workers. With 1e12 workers, the speed-up reaches its limit. */
const table = [0.5, 0.95, 0, 1].flatMap((share) =>
  [2, 1, 8, share === 0.95 ? 1e12 : 64].map((workers) => [share, workers] as const),
);
