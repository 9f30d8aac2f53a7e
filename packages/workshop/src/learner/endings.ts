/** Decides whether a successful run finishes an ending, and which files need a grade after a run. */
import { clusterEnding, courseRowOf, vaultEnding } from '../course-table.ts';
import type { ClosedEnding, NamedStage } from './record.ts';
import { isMainPartDone, type Standing, standingsIn, withoutExtras } from './standing.ts';
import type { FileCheck, LearnerView } from './view.ts';

/** `other-code`: the ending is not due yet, or other files than the learner's have run. */
export type EndingOutcome =
  | { kind: 'finished'; ending: ClosedEnding }
  | { kind: 'needs-grade'; stages: string[] }
  | { kind: 'finished-before' | 'other-code' };

/** One run does not test every rule, so the files must also have passed. `hasRun`: whether the learner's file of a stage ran. */
export function judgeEnding<Stage extends NamedStage>(
  name: string,
  learner: LearnerView,
  all: readonly Standing<Stage>[],
  hasRun: (stage: Stage) => boolean,
): EndingOutcome {
  if (learner.hasFinished(name)) return { kind: 'finished-before' };
  const own = listOwnStages(name, all);
  if (own.length === 0 || !own.every(({ stage }) => hasRun(stage))) return { kind: 'other-code' };
  const files = own.map(({ stage }) => ({ stage: stage.name, check: learner.checkOf(stage) }));
  if (files.some(({ check }) => check !== 'passed')) {
    const stages = listFilesToGrade(files, { kind: 'passed' }).map(({ stage }) => stage);
    return stages.length === 0 || own.some(({ caughtUp }) => caughtUp)
      ? { kind: 'other-code' }
      : { kind: 'needs-grade', stages };
  }
  const replaced = name === clusterEnding ? listNodeStages(all).filter((each) => !own.includes(each)) : [];
  return { kind: 'finished', ending: { name, how: 'finish', without: replaced.map(({ stage }) => stage.name) } };
}

/** `thrownIn`: the stage of a function that threw. */
export type RunResult = { kind: 'passed' } | { kind: 'failed'; thrownIn?: string | undefined };

/** Returns the written files without a passing grade. If there is none and the run has failed, returns all written files. */
export function listFilesToGrade<File extends { stage: string; check?: FileCheck }>(
  ran: readonly File[],
  run: RunResult,
): File[] {
  const written = ran.filter(({ check }) => check !== 'untouched');
  const unproven = written.filter(({ check }) => check !== 'passed');
  if (run.kind === 'passed') return unproven;
  return [
    ...new Set([...ran.filter(({ stage }) => stage === run.thrownIn), ...(unproven.length > 0 ? unproven : written)]),
  ];
}

/** Returns the stages whose files an ending must run. Returns none before the end of the weekend that it ends. */
function listOwnStages<Each extends Standing>(ending: string, all: readonly Each[]): Each[] {
  if (ending !== vaultEnding && ending !== clusterEnding) return all.filter(({ stage }) => stage.number === ending);
  const counted = withoutExtras(all);
  const part = ending === vaultEnding ? standingsIn('story', counted) : listNodeStages(counted);
  const required = ending === vaultEnding ? part : part.slice(-1);
  return required.every(isMainPartDone) ? part.filter((each) => !each.caughtUp && isMainPartDone(each)) : [];
}

const listNodeStages = <Each extends Standing>(all: readonly Each[]): Each[] =>
  standingsIn('first-weekend', all).filter(({ stage }) => courseRowOf(stage).runsInSharedCluster);
