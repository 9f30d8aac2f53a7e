/**
 * Sends the progress to the board after a grade. If the board does not respond, the next report replaces the lost one. Problems
 * with the board never delay or hide a grade.
 */

import { t } from '@weekend/messages/t';
import { BoardError, type Report, sendReport } from '@weekend/progress-board/member';
import { weekendCommand } from '@weekend/workshop/terminal/command-line';
import { openMilestone, type Progress, readProgress } from '@weekend/workshop/workspace/progress';
import { translateBoardError } from './board-errors.ts';
import { readMembership, type SavedMembership, saveMembership } from './membership.ts';

/** Sends the report. Returns a message for the student if there is a problem that they should know. `stage` is the graded stage. */
export async function reportProgress(stage: string): Promise<string | undefined> {
  const membership = readMembership();
  if (!membership) return undefined;
  const { progress } = readProgress();
  const now = Date.now();
  const next = currentMilestone(membership, progress, stage, now);
  try {
    saveMembership(next);
    await sendReport(next.membership, createReport(next, progress, now), timeoutMs);
    if (next.saidThatItIsSilent) saveMembership(heardAgain(next));
    return undefined;
  } catch (error) {
    if (!(error instanceof BoardError)) return undefined;
    if (error.reason?.id !== 'no-response')
      return t('board-not-updated', { why: translateBoardError(error), command: `${weekendCommand()} leave` });
    if (next.saidThatItIsSilent) return undefined;
    saveMembership({ ...next, saidThatItIsSilent: true });
    return t('board-silent');
  }
}

const timeoutMs = 700;

/** Returns the current milestone and its start time. The start time stays the same until the milestone changes. */
export function currentMilestone(
  { on, ...membership }: SavedMembership,
  progress: Progress,
  stage: string,
  now: number,
): SavedMembership {
  const number = Math.max(membership.number + 1, now);
  const milestone = openMilestone(progress, stage);
  if (milestone === undefined) return { ...membership, number };
  const isSame = on?.stage === stage && on.milestone === milestone;
  return { ...membership, number, on: { stage, milestone, since: isSame ? on.since : now } };
}

/** Creates a report. It contains only ids of milestones and times. */
export function createReport({ number, on }: SavedMembership, progress: Progress, now: number): Report {
  const passed: Record<string, string[]> = {};
  for (const [stage, { milestones }] of Object.entries(progress.stages))
    passed[stage] = Object.keys(milestones).filter((id) => milestones[id] === 'passed');
  if (!on) return { number, passed };
  const { stage, milestone, since } = on;
  return { number, passed, on: { stage, milestone, forMs: Math.max(0, now - since) } };
}

const heardAgain = ({ saidThatItIsSilent: _, ...membership }: SavedMembership): SavedMembership => membership;
