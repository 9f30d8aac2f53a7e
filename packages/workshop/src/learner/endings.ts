/** Decides whether a successful run finishes an ending. */
import { clusterEnding, courseRowOf, vaultEnding } from '../course-table.ts';
import type { ClosedEnding, NamedStage } from './record.ts';
import { isMainPartDone, type Standing, standingsIn, withoutExtras } from './standing.ts';
import type { LearnerView } from './view.ts';

/** `other-code`: the ending is not due yet, or other files than the learner's have run. */
export type EndingOutcome =
  | { kind: 'finished'; ending: ClosedEnding }
  | { kind: 'needs-grade'; stage: string }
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
  const open = own.find(({ stage }) => learner.checkOf(stage) !== 'passed');
  if (open)
    return open.editedAt && !open.caughtUp ? { kind: 'needs-grade', stage: open.stage.name } : { kind: 'other-code' };
  const replaced = name === clusterEnding ? listNodeStages(all).filter((each) => !own.includes(each)) : [];
  return { kind: 'finished', ending: { name, how: 'finish', without: replaced.map(({ stage }) => stage.name) } };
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
