/** Offers what follows a save in `watch`: the next stage, and the comparison with the reference solution. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { t } from '@weekend/messages/t';
import { passesMainPath } from '@weekend/workshop/main-path';
import { root } from '@weekend/workshop/paths';
import { weekendCommand } from '@weekend/workshop/terminal/command-line';
import { colorize, wrapText } from '@weekend/workshop/terminal/text';
import { offerLines } from '../status/offer-lines.ts';
import { isLocked, readableReferences } from '../unlock/command.ts';
import type { Round } from './round.ts';

/** Returns no lines while the student works on this stage. */
export function roundOffer(round: Round): string[] {
  const { stage, grade, next } = round;
  const offer = passesMainPath(stage, grade?.milestones ?? []) ? offerLines(stage, next) : [];
  if (!canCompare(round) || (offer.length === 0 && !grade?.passed)) return offer;
  return [...offer, ...compareOffer(round)];
}

/** Offers the comparison with a locked solution that the student can open without a key. `diff` asks before it opens it. */
export const lockedCompareOffer = (round: Round): string[] =>
  isLocked(round.stage) && existsSync(join(root, readableReferences, round.stage.name)) ? compareOffer(round) : [];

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
