/**
 * Searches deep runs, as a coverage-guided fuzzer does. A run is a list of seeds, one for each wave (`wave.ts`). Most runs repeat
 * the waves that have led to a rare situation (`situations.ts`), and add new ones. Some runs then wait for progress (`progress.ts`).
 */
import { Random } from '@weekend/simulator';
import type { Driver } from './driver.ts';
import type { Failure, Model } from './model.ts';
import { chooseCrash } from './random-choices.ts';
import { shorten } from './shorten.ts';
import { Situations } from './situations.ts';
import { runTrial, type Trial } from './trial.ts';
import { type Quorum, runWave } from './wave.ts';

/** The first runs only collect situations. */
const warmUpRuns = 100;
const shareOfContinuedRuns = 0.6;
const wavesOfNewRun = [1, 2, 4, 8, 8, 12, 12, 30];
const wavesOfContinuedRun = 6;
/** No run continues from a later wave, because repeating the earlier ones would use up the budget. */
const lastRecordedWave = 30;
/** Limits the part of the budget that the waits for progress use. */
const faultStepsPerProgressStep = 8;
const maxEventsUntilProgress = 10_000;

/** Returns the first failure within `maxSteps` steps, with a shortened run. */
export function tryGuidedRuns(model: Model, maxSteps: number): Failure | undefined {
  const random = new Random(1, 'guided runs');
  const situations = new Situations();
  const spent = { onFaults: 0, onProgress: 0 };
  for (let run = 0; spent.onFaults + spent.onProgress < maxSteps; run++) {
    const isContinued = run > warmUpRuns && !situations.isEmpty && random.happens(shareOfContinuedRuns);
    const repeated = isContinued ? situations.pickRare(random) : [];
    const length = isContinued ? wavesOfContinuedRun : random.pick(wavesOfNewRun);
    const seeds = [...repeated, ...Array.from({ length }, () => random.below(2 ** 31))];
    const checksProgress = spent.onProgress * faultStepsPerProgressStep <= spent.onFaults;
    const trial = planTrial(seeds, checksProgress);
    const result = runTrial(model, trial, (driver) => {
      const quorum = chooseQuorum(driver, trial);
      for (const [i, seed] of seeds.entries()) {
        runWave(driver, quorum, i === 0, new Random(seed, 'wave'));
        if (i >= repeated.length && i <= lastRecordedWave) situations.record(driver, seeds.slice(0, i + 1));
      }
      if (checksProgress) stopNodes(driver, new Random(trial.progressSeed, 'down'));
    });
    if (result.failure) return shorten(model, trial, result, result.failure);
    // Each wave counts as a step, so that the budget also ends if nothing happens.
    spent.onFaults += result.faultSteps.length + seeds.length;
    spent.onProgress += result.progressSteps.length;
  }
  return undefined;
}

/** The first seed decides all that affects the waves, so that a continued run repeats them exactly. */
function planTrial(seeds: readonly number[], checksProgress: boolean): Trial {
  const [seed = 0] = seeds;
  const maxWait = checksProgress ? maxEventsUntilProgress : 0;
  return { seed, progressSeed: seeds.at(-1) ?? seed, hasClockOffsets: seed % 2 === 0, maxWait };
}

/** With three nodes, one late message turns a majority into all nodes. With more, a protocol that needs every vote would rarely finish a round. */
const chooseQuorum = ({ sim }: Driver, { seed }: Trial): Quorum =>
  sim.nodes.length > 3 ? new Random(seed, 'quorum').pick(['majority', 'all']) : 'majority';

function stopNodes(driver: Driver, random: Random): void {
  const count = random.between(0, driver.model.eventually?.down ?? 0);
  for (const node of random.shuffled(driver.sim.nodes).slice(0, count))
    driver.apply(chooseCrash(driver, 'stop', node, random));
}
