/** Decides whether a successful run finishes an ending, and which files need a grade after a run. */
import { clusterEnding, courseRowOf, vaultEnding } from '../course-table.ts';
import type { ClosedEnding, NamedStage } from './record.ts';
import { judgeStage, type Standing, standingsIn, withoutExtras } from './standing.ts';
import type { FileCheck, StudentView } from './view.ts';

/** `other-code`: the run did not use the student's files of `stages`. `not-due`: the student has not reached the ending. */
export type EndingOutcome =
  | { kind: 'finished'; ending: ClosedEnding }
  | { kind: 'needs-grade' | 'other-code'; stages: string[] }
  | { kind: 'finished-before' | 'not-due' };

/** One run does not test every rule, so the files must also have passed. `hasRun`: whether the student's file of a stage ran. */
export function judgeEnding<Stage extends NamedStage>(
  name: string,
  student: StudentView,
  all: readonly Standing<Stage>[],
  hasRun: (stage: Stage) => boolean,
): EndingOutcome {
  if (student.hasFinished(name)) return { kind: 'finished-before' };
  const part = listStages(name, all);
  const isWritten = (each: Standing<Stage>): boolean =>
    judgeStage(each).reached !== 'unfinished' || (hasRun(each.stage) && student.checkOf(each.stage) !== 'untouched');
  const required = name === vaultEnding ? part : part.slice(-1);
  if (required.length === 0 || !required.every(isWritten)) return { kind: 'not-due' };
  const own = part.filter((each) => !each.caughtUp && isWritten(each));
  // The first weekend also ends for a student who has skipped all stages of the nodes. The other endings are about a file.
  if (own.length === 0 && name !== clusterEnding)
    return name === vaultEnding ? { kind: 'other-code', stages: namesOf(part) } : { kind: 'not-due' };
  const unused = own.filter(({ stage }) => !hasRun(stage));
  if (unused.length > 0) return { kind: 'other-code', stages: namesOf(unused) };
  const untested = own.filter(({ stage }) => student.checkOf(stage) !== 'passed');
  if (untested.length > 0) return { kind: 'needs-grade', stages: namesOf(untested) };
  const replaced = name === clusterEnding ? listNodeStages(all).filter((each) => !own.includes(each)) : [];
  return { kind: 'finished', ending: { name, how: 'finish', without: namesOf(replaced) } };
}

const namesOf = (some: readonly Standing<NamedStage>[]): string[] => some.map(({ stage }) => stage.name);

/** `thrownIn`: the stage that threw. `not-written`: its function has called `notWritten`. `not-loaded`: its file did not load. */
export type FailedRun = { kind: 'failed' | 'not-written' | 'not-loaded'; thrownIn?: string | undefined };

export type RunResult = { kind: 'passed' } | FailedRun;

/**
 * Returns the written files without a passing grade. If there is none and the run has failed, returns all written files.
 * A function that is not written, or a file that does not load, explains the failure, so only that file is returned.
 */
export function listFilesToGrade<File extends { stage: string; check?: FileCheck; loadError?: string }>(
  ran: readonly File[],
  run: RunResult,
): File[] {
  const written = ran.filter(({ check }) => check !== 'untouched');
  const unproven = written.filter(({ check }) => check !== 'passed');
  if (run.kind === 'passed') return unproven;
  const thrown = ran.filter(({ stage }) => stage === run.thrownIn);
  if (run.kind !== 'failed' && thrown.length > 0) return thrown;
  const unloadable = ran.find(({ check, loadError }) => check === 'failed' && loadError !== undefined);
  if (unloadable) return [unloadable];
  return [...new Set([...thrown, ...(unproven.length > 0 ? unproven : written)])];
}

/** Returns the stages whose files an ending runs. */
function listStages<Each extends Standing>(ending: string, all: readonly Each[]): Each[] {
  if (ending === vaultEnding) return standingsIn('story', withoutExtras(all));
  return ending === clusterEnding
    ? listNodeStages(withoutExtras(all))
    : all.filter(({ stage }) => stage.number === ending);
}

const listNodeStages = <Each extends Standing>(all: readonly Each[]): Each[] =>
  standingsIn('first-weekend', all).filter(({ stage }) => courseRowOf(stage).runsInSharedCluster);
