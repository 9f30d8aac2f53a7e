/** Gives the stages that a page has loaded to `findNextStep` and `judgeStage`. */
import { findNextStep, type NextStep } from '@weekend/workshop/learner/next-step';
import { judgeStage, type StageVerdict } from '@weekend/workshop/learner/standing';
import type { StageCard } from '../http-types.ts';

export const judgeCard = (card: StageCard): StageVerdict => judgeStage({ ...card, stage: card });

/** `opened`: the stage that the page shows. */
export const nextStep = (cards: readonly StageCard[], opened?: StageCard): NextStep<StageCard> =>
  findNextStep(
    cards.map((card) => ({ ...card, stage: card })),
    opened?.number,
  );
