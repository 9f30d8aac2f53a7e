/** Runs one trial on a new cluster: some steps with faults, and then the wait for progress. */
import type { Shape } from '@weekend/protocol';
import { type Fault, type Packet, Random } from '@weekend/simulator';
import { findProblem } from '../random-runs.ts';
import { Driver, type Step } from './driver.ts';
import type { Failure, Model } from './model.ts';
import { waitForProgress } from './progress.ts';
import { SentMessages } from './sent-messages.ts';

export interface Trial {
  /** Decides the clocks, the delays of timers, and `world.choose`. */
  seed: number;
  /** Decides the order of the events after the faults. */
  progressSeed: number;
  hasClockOffsets: boolean;
  /** For how many events the trial waits for progress. With 0, it does not check `eventually`. */
  maxWait: number;
  record?: boolean;
}

export interface TrialResult {
  faultSteps: readonly Step[];
  progressSteps: readonly Step[];
  failure: Failure | undefined;
}

export function runTrial(model: Model, trial: Trial, applySteps: (driver: Driver) => void): TrialResult {
  const { seed, progressSeed, hasClockOffsets, maxWait, record = false } = trial;
  const sent = new SentMessages(model);
  const onSend = (packet: Packet<Shape>): void => sent.add(packet);
  const plan = hasClockOffsets ? chooseClockOffsets(model, new Random(seed, 'clocks')) : [];
  const result: TrialResult = { faultSteps: [], progressSteps: [], failure: undefined };
  const found = findProblem(model, { seed, plan, onSend, record }, (sim, readPast) => {
    const driver = new Driver(model, sim, sent, readPast);
    applySteps(driver);
    result.faultSteps = driver.steps.slice();
    if (!model.eventually || maxWait === 0 || driver.hasFailed) return;
    result.failure = waitForProgress(driver, model.eventually, maxWait, new Random(progressSeed, 'progress'));
    result.progressSteps = driver.steps.slice(result.faultSteps.length);
  });
  return { ...result, failure: found ?? result.failure };
}

/** Sets each clock between 10 ms and 100 s ahead. All clocks run at the same speed. */
const chooseClockOffsets = ({ nodes }: Model, random: Random): Fault[] =>
  Object.keys(nodes).map((node) => ({ at: 0, kind: 'skew', node, rate: 1, ahead: 10 ** random.between(1, 5) }));
