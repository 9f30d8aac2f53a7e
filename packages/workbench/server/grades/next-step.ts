/** Gives the stages that a page has loaded to `findNextStep` and `judgeStage`. */
import { findNextStep, type NextStep } from '@weekend/workshop/student/next-step';
import { judgeStage, listEdited, type StageVerdict, withoutExtras } from '@weekend/workshop/student/standing';
import type { StageCard } from '../http-types.ts';

export const judgeCard = (card: StageCard): StageVerdict => judgeStage({ ...card, stage: card });

/** `opened`: the stage that the page shows. */
export const nextStep = (cards: readonly StageCard[], opened?: StageCard): NextStep<StageCard> =>
  findNextStep(
    cards.map((card) => ({ ...card, stage: card })),
    opened?.number,
  );

/** Returns the last edited stage that counts, and whose last grade could not test its files. */
export const findUntestable = (cards: readonly StageCard[]): StageCard | undefined =>
  listEdited(withoutExtras(cards.map((card) => ({ ...card, stage: card })))).find(
    (each) => judgeStage(each).state === 'untestable',
  )?.stage;
