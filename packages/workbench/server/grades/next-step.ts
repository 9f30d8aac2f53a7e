/** Gives the list of stages that a page has loaded to `findNextStep`. */
import { findNextStep, type NextStep } from '@weekend/workshop/learner/next-step';
import type { StageCard } from '../http-types.ts';

/** `opened`: the stage that the page shows. */
export const nextStep = (cards: readonly StageCard[], opened?: StageCard): NextStep<StageCard> =>
  findNextStep(
    cards.map((card) => ({ ...card, stage: card })),
    opened?.number,
  );
