/** Removes the steps that a failing trial does not need, and records its trace. */
import type { Shape } from '@weekend/protocol';
import { isEqual } from '@weekend/protocol/internal/fast-checks';
import type { Packet } from '@weekend/simulator';
import { minimizeList } from '@weekend/simulator/shrink';
import type { Driver, Step } from './driver.ts';
import type { Failure, Model } from './model.ts';
import { runTrial, type Trial, type TrialResult } from './trial.ts';

const maxReplayedSteps = 100_000;
const passes = 3;
/** To save time, a candidate waits only this many events for progress. The result must also fail after the full wait. */
const shortWait = 500;

export function shorten(model: Model, trial: Trial, result: TrialResult, failure: Failure): Failure {
  const isStuck = failure.kind === 'stuck';
  // An invariant can also break during the wait for progress.
  const original = isStuck ? result.faultSteps : [...result.faultSteps, ...result.progressSteps];
  const full: Trial = { ...trial, maxWait: isStuck ? trial.maxWait : 0, record: true };
  const quick: Trial = { ...trial, maxWait: isStuck ? shortWait : 0 };
  const budget = { left: maxReplayedSteps };

  /** Returns the result if the steps cause the same failure. */
  function replay(steps: readonly Step[], settings: Trial): TrialResult | undefined {
    const replayed = runTrial(model, settings, (driver) => repeatSteps(driver, steps));
    budget.left -= steps.length + replayed.progressSteps.length;
    return replayed.failure && identify(replayed.failure) === identify(failure) ? replayed : undefined;
  }

  let best = original;
  for (let pass = 0; pass < passes; pass++)
    best = minimizeList(best, (part) => replay(part, quick)?.faultSteps, budget);
  const recorded = replay(best, { ...full, hasClockOffsets: false }) ?? replay(best, full) ?? replay(original, full);
  return recorded?.failure ?? failure;
}

const identify = (failure: Failure): string => `${failure.kind} ${'rule' in failure ? failure.rule : failure.message}`;

function repeatSteps(driver: Driver, steps: readonly Step[]): void {
  for (const step of steps) {
    if (step.kind === 'deliver') {
      const packet = findCounterpart(driver.sent.all, step.packet);
      if (packet) driver.apply({ kind: 'deliver', packet });
    } else driver.apply(step);
  }
}

/** Finds a message of another run in this run. Without an earlier round, its content can differ: then the latest of its kind replaces it. */
function findCounterpart(sent: readonly Packet<Shape>[], old: Packet<Shape>): Packet<Shape> | undefined {
  const similar = sent.filter(
    ({ from, to, message }) => from === old.from && to === old.to && message.kind === old.message.kind,
  );
  const equal = similar.filter(({ message }) => isEqual(message, old.message));
  return equal.find(({ id }) => id === old.id) ?? equal.find(({ done }) => !done) ?? equal[0] ?? similar.at(-1);
}
