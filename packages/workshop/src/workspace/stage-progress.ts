/** The student's progress: the passed milestones of each stage, and the current stage. */

import { statSync } from 'node:fs';
import { chooseMilestone, passesMainPath } from '../main-path.ts';
import { type Stage, stages } from '../stages.ts';
import { readTextIfExists } from './atomic-file.ts';
import { type Progress, progressFile, readProgress, type StageProgress } from './progress.ts';
import { readSkippedStages } from './skipped-stages.ts';
import { type WorkspacePaths, workspacePaths } from './workspace-paths.ts';

export interface StageStatus {
  stage: Stage;
  passed: boolean;
  /** Whether the student's own file was ever graded. */
  graded: boolean;
  /** Whether the student uses the reference solution. */
  caughtUp: boolean;
  points: { earned: number; possible: number };
  milestones: MilestoneStatus[];
}

export interface MilestoneStatus {
  id: string;
  title: string;
  rule: string;
  hint: string;
  points: number;
  state: State;
}

type State = 'passed' | 'failed' | 'not-written' | 'not-graded';

/** Returns the state of all stages. `note` explains what happened to an unreadable progress file. */
export function readStageStatuses(at: WorkspacePaths = workspacePaths): { all: StageStatus[]; note?: string } {
  const { progress, note } = readProgress(progressFile(at.home));
  const withReference = readSkippedStages(at);
  const all = stages.map((stage) => createStatus(stage, progress, withReference.includes(stage.name)));
  return { all, ...(note === undefined ? {} : { note }) };
}

/**
 * Returns the stage with which the student continues: the one whose file they saved last. If that stage is done,
 * returns the next open stage of the same kind (main path or other). If there is none, returns an open stage that the
 * student has started, otherwise the first open stage. Returns undefined if all stages are done.
 *
 * Until the main path is complete, a stage is done with its part of that path, unless `needsAllPoints` is set.
 */
export function currentStage(
  all: readonly StageStatus[],
  at: WorkspacePaths = workspacePaths,
  needsAllPoints = false,
): StageStatus | undefined {
  const followsMainPath = !needsAllPoints && !isMainPathComplete(all);
  const isOpen = (status: StageStatus): boolean => !isFinished(status) && !(followsMainPath && isMainPartDone(status));
  const saved = savedStages(all, at);
  const last = saved[0] ?? all.findLast((status) => !isOpen(status));
  const isStuck = last && !isFinished(last) && firstFailedMilestone(last)?.state === 'failed';
  if (last && (isOpen(last) || isStuck)) return last;
  const behind =
    last &&
    all.slice(all.indexOf(last) + 1).find((each) => isOpen(each) && !each.stage.mainPath === !last.stage.mainPath);
  const open = all.filter(isOpen);
  return behind ?? saved.find(isOpen) ?? open.find(({ points }) => points.earned > 0) ?? open[0];
}

const isFinished = ({ passed, caughtUp }: StageStatus): boolean => passed || caughtUp;

/** Returns whether the student has passed this stage's part of the main path. */
export const isMainPartDone = ({ stage, milestones }: StageStatus): boolean =>
  passesMainPath(
    stage,
    milestones.map(({ id, state }) => ({ id, passed: state === 'passed' })),
  );

/** Returns whether the student has reached the end of the main path. A skipped stage counts as done. */
export const isMainPathComplete = (all: readonly StageStatus[]): boolean =>
  all.every((status) => !status.stage.mainPath || isFinished(status) || isMainPartDone(status));

/** Returns the milestone to work on. */
export const firstFailedMilestone = ({ stage, milestones }: StageStatus): MilestoneStatus | undefined =>
  chooseMilestone(
    stage,
    milestones.filter(({ state, points }) => state !== 'passed' && points > 0),
    ({ state }) => state === 'failed',
  );

function createStatus(stage: Stage, progress: Progress, withReference: boolean): StageStatus {
  const savedStage: StageProgress | undefined = progress.stages[stage.name];
  const milestones = stage.milestones.map(({ id, title, rule, hint, points }) => {
    const state: State = savedStage?.milestones[id] ?? 'not-graded';
    return { id, title, rule, hint, points, state };
  });
  const sum = (of: typeof milestones) => of.reduce((total, { points }) => total + points, 0);
  return {
    stage,
    milestones,
    points: { earned: sum(milestones.filter(({ state }) => state === 'passed')), possible: sum(milestones) },
    // Checks all current milestones, because a newer version of the workshop can have more than the saved progress.
    passed: savedStage?.passed === true && milestones.every(({ state, points }) => state === 'passed' || points === 0),
    graded: savedStage !== undefined,
    caughtUp: withReference,
  };
}

/** Returns the stages whose file the student has changed. The most recently saved one is first. */
const savedStages = (all: readonly StageStatus[], at: WorkspacePaths): StageStatus[] =>
  all
    .map((status) => ({ standing: status, at: editedAt(at, status.stage) ?? 0 }))
    .filter((each) => each.at > 0)
    .sort((a, b) => b.at - a.at)
    .map(({ standing: status }) => status);

/** Returns when the file was last saved in milliseconds, or undefined if it is still the stub. */
function editedAt(at: WorkspacePaths, stage: Stage): number | undefined {
  const file = at.studentFile(stage);
  const text = readTextIfExists(file);
  if (text === undefined || text === at.originalStub(stage)) return undefined;
  return statSync(file).mtimeMs;
}
