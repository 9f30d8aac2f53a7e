/**
 * Decides what a student does next. All commands and pages show this answer. `listDueSteps` has the rules, and `next-stage.ts`
 * chooses the next stage.
 */
import { clusterEnding, courseRowOf, vaultEnding, vaultFeatures } from '../course-table.ts';
import type { StageOutline } from '../main-path.ts';
import {
  type CoursePosition,
  findCoursePosition,
  findNextStage,
  isOpen,
  isOwnWork,
  type StageFacts,
} from './next-stage.ts';
import { type Goal, lastKnownState, type Standing, standingsIn, wasMainPathUntestable } from './standing.ts';

/** A step that runs the student's files. */
export type Ending<Stage> = {
  stage: Stage;
  /** The goal after the open endings. */
  further?: Goal<Stage>;
  /** What stage 05 still needs, if Vault is due. */
  store?: Goal<Stage>;
  /** Whether another open ending comes before `further`. */
  leadsToEnding?: true;
  /** Set in a mentor's course, which never requires Vault. */
  isVaultExtra?: true;
  /** Whether the cluster would run a file that cannot be tested. `failing` names its stage. */
  isNotReady?: true;
} & (
  | /** The end of the first weekend: put a key, kill the leader, get the key. */ { kind: 'cluster' }
  /** The last step of a later stage. Vault follows as soon as the story is complete. */
  | { kind: 'ending'; leadsToVault: boolean }
  /** The end of the story. */
  | { kind: 'vault' }
);

/** `ownRaft`: the last edited stage, if its file runs as a cluster of its own. */
type Done<Stage> = { kind: 'done'; ownRaft?: Stage };

export type NextStep<Stage> = (({ kind: 'milestone' } & Goal<Stage>) | Ending<Stage> | Done<Stage>) & {
  /** Set if the stage that the student edited last is done, but fails an optional milestone or cannot be tested. */
  failing?: Goal<Stage> | undefined;
};

/** `opened`: the number of the stage that a view shows. It counts as the last edited one until its main path is done. */
export function findNextStep<Stage extends StageOutline>(
  standings: readonly Standing<Stage>[],
  opened?: string,
): NextStep<Stage> {
  const position = findCoursePosition(standings, opened);
  if (!position) return { kind: 'done' };
  const next = findNextStage(position);
  const { stage, reached, hasMistake, goal, untested } = position.current;
  const done: Done<Stage> = { kind: 'done', ...(courseRowOf(stage).runsAsProtocol && { ownRaft: stage }) };
  const [first = done, second] = listDueSteps(position, next);
  const failing = reached === 'done' && (hasMistake ? goal : untested);
  // A file that delays the cluster replaces this `failing`.
  const step: NextStep<Stage> = { ...(failing && { failing }), ...first };
  if (!isEnding(step)) return step;
  // The view of stage 05 shows the step that Vault needs, instead of Vault.
  if (step.store && step.store.stage.number === opened) return { kind: 'milestone', ...step.store };
  return {
    ...step,
    ...(next?.goal && { further: next.goal }),
    ...(isEnding(second) && { leadsToEnding: true }),
    ...(hasCourse(position) && { isVaultExtra: true }),
  };
}

/** Returns what is due, in the order in which the student does it. `next`: the next stage. */
function listDueSteps<Stage extends StageOutline>(
  position: CoursePosition<Stage>,
  next: StageFacts<Stage> | undefined,
): NextStep<Stage>[] {
  const { current } = position;
  const milestone = next?.goal && { kind: 'milestone' as const, ...next.goal };
  const vault = findVault(position);
  const isBusy = current.reached === 'unfinished' || (current.reached === 'needs-points' && current.hasMistake);
  const isBackForVault = vault !== undefined && current.stage.number === clusterEnding;
  const isInFirstWeekend = current.part === 'first-weekend' && !isBackForVault;
  return [
    // 1. The student finishes the main path of their stage, and corrects a mistake that costs points.
    isBusy && milestone,
    // 2. The first weekend ends with the cluster.
    isInFirstWeekend && findCluster(position),
    // 3. No later ending interrupts the first weekend.
    isInFirstWeekend && next?.part === 'first-weekend' && isOpen(next) && milestone,
    // 4. Each later stage ends with a step that runs its file.
    ...listStageEndings(position, vault),
    // 5. The story ends with Vault.
    vault,
    // 6. The course continues with the next stage.
    milestone,
  ].filter((step) => !!step);
}

/** Returns the end of the first weekend if it is due, or the milestone that delays it. */
function findCluster<Stage extends StageOutline>(position: CoursePosition<Stage>): NextStep<Stage> | undefined {
  const weekend = standingsIn('first-weekend', position.all);
  const stage = weekend.find((each) => each.stage.number === clusterEnding)?.stage;
  // The reference replaces an unwritten stage that the student has left behind. But a failing stage would run.
  const isBehind = (each: StageFacts): boolean => each.stage.number < position.current.stage.number;
  const isReady = (each: StageFacts): boolean => each.reached !== 'unfinished' || (isBehind(each) && !each.hasMistake);
  const isReached = weekend.some(isOwnWork) && weekend.every(isReady);
  if (!stage || !isReached || isClosed(position, clusterEnding) || findStoryEnd(position)) return undefined;

  const nodeCode = weekend.filter((each) => isOwnWork(each) && courseRowOf(each.stage).runsInSharedCluster);
  const broken = nodeCode.find(({ untested }) => untested);
  if (!broken?.untested) return { kind: 'cluster', stage };
  // A node could run the endless loop of a further step. After a syntax error, nothing shows which step is the cause.
  return wasMainPathUntestable(broken)
    ? { kind: 'cluster', stage, failing: broken.untested, isNotReady: true }
    : { kind: 'milestone', ...broken.untested, failing: broken.untested };
}

/** Returns the due endings of the stages after the first weekend, that of the last edited stage first. */
function listStageEndings<Stage extends StageOutline>(
  position: CoursePosition<Stage>,
  vault: Ending<Stage> | undefined,
): Ending<Stage>[] {
  const toVault = { leadsToVault: vault !== undefined, ...(vault?.store && { store: vault.store }) };
  return position.started
    .filter((each) => each.part !== 'first-weekend' && isOwnWork(each))
    .filter(({ stage }) => courseRowOf(stage).ending && !isClosed(position, stage.number))
    .map(({ stage }) => ({ kind: 'ending', stage, ...toVault }));
}

/** Returns the end of the story if it is due. In a mentor's course, it waits for all required milestones. */
function findVault<Stage extends StageOutline>(position: CoursePosition<Stage>): Ending<Stage> | undefined {
  const stage = findStoryEnd(position);
  const isPostponed = hasCourse(position) && position.all.some(isOpen);
  if (!stage || isPostponed || isClosed(position, vaultEnding)) return undefined;
  const store = position.all.find((each) => each.stage.number === clusterEnding && isOwnWork(each));
  const milestone = store && Object.values(vaultFeatures).find((id) => lastKnownState(store, id) !== 'passed');
  return { kind: 'vault', stage, ...(milestone && { store: { stage: store.stage, milestone } }) };
}

/** Returns the last stage of a complete story. The reference replaces the stages that a course leaves out. */
function findStoryEnd<Stage extends StageOutline>({ all }: CoursePosition<Stage>): Stage | undefined {
  const story = standingsIn('story', all);
  return story.some(({ reached }) => reached === 'unfinished') ? undefined : story.at(-1)?.stage;
}

const isClosed = ({ all }: CoursePosition<StageOutline>, ending: string): boolean =>
  all.some(({ closedEndings }) => closedEndings?.includes(ending));

const hasCourse = ({ all }: CoursePosition<StageOutline>): boolean => all.some(({ section }) => section);

export const isEnding = <Stage>(step: NextStep<Stage> | undefined): step is Ending<Stage> =>
  step !== undefined && step.kind !== 'milestone' && step.kind !== 'done';

/** Returns whether Vault is due and `stage` is its store. Vault then comes before the other steps that go further. */
export const leadsBackToVault = (stage: StageOutline, next: NextStep<StageOutline> | undefined): boolean =>
  next?.kind === 'vault' && stage.number === clusterEnding;

export const endingName = ({ kind, stage }: Ending<StageOutline>): string =>
  kind === 'vault' ? vaultEnding : stage.number;

/** Returns the stage that a view opens if the student names none. It shows the student's failure, and the way to the next step. */
export const stageToOpen = <Stage>(step: NextStep<Stage>): Stage | undefined =>
  step.failing?.stage ?? (step.kind === 'done' ? undefined : step.stage);

/** Returns the milestone that a hint or an explanation is about, if the student names no stage. */
export const goalOf = <Stage>(step: NextStep<Stage>): Goal<Stage> | undefined =>
  step.failing ?? (step.kind === 'milestone' ? step : step.kind === 'done' ? undefined : step.further);
