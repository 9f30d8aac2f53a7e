/** Offers what follows a save in `watch`: the next stage, and the comparison with the reference solution. */
import { t } from '@weekend/messages/t';
import { weekendCommand } from '@weekend/system/terminal/command-line';
import { colorize, wrapText } from '@weekend/system/terminal/text';
import { passesMainPath } from '@weekend/workshop/main-path';
import { offerAfterGrade } from '../status/offer-lines.ts';
import { canOfferSolution, isLocked } from '../unlock/solution-lock.ts';
import { describeRound, type Round } from './round.ts';

/** Returns no lines while the student works on this stage. */
export function roundOffer(round: Round): string[] {
  const { stage, grade, next } = round;
  const offer = grade ? offerAfterGrade(stage, grade, next) : [];
  if (!canCompare(round) || describeRound(round).goesFurther || (offer.length === 0 && !grade?.passed)) return offer;
  return [...offer, ...compareOffer(round)];
}

/** Offers the comparison with a locked solution that the student can open without a key. `diff` asks before it opens it. */
export const lockedCompareOffer = (round: Round): string[] =>
  isLocked(round.stage) && canOfferSolution(round.stage, ['confirmation']) ? compareOffer(round) : [];

function compareOffer({ stage }: Round): string[] {
  const command = `${weekendCommand()} diff ${stage.name} --against reference`;
  return [...wrapText(t('compare-offer')), `  ${colorize('cyan', command)}`];
}

/** Returns whether the student's own file has passed the main path, and its solution is unlocked. */
export const canCompare = ({ stage, grade, next }: Round): boolean =>
  next !== undefined &&
  grade !== undefined &&
  (grade.passed || passesMainPath(stage, grade.milestones)) &&
  !isLocked(stage);
