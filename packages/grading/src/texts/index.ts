/** Returns the texts of stages, milestones and mistakes in a language. Loads no suite, so that a browser page can import it. */

import { wordTemplates } from '@weekend/trace-view/words';
import { stages as allStages, findStage } from '../stages.ts';
import { contract as en } from './contract.en.ts';
import { contract as ja } from './contract.ja.ts';
import { commonEvents, type EventTexts } from './events.ts';
import { stepNotes as enNotes } from './steps.en.ts';
import { stepNotes as jaNotes } from './steps.ja.ts';
import type { Language, MilestoneText, Mistake, MistakeText, MistakeTexts } from './texts.ts';

const english: MistakeTexts = { ...en, ...enNotes };
const shared: Readonly<Record<Language, MistakeTexts>> = { en: english, ja: { ...english, ...ja, ...jaNotes } };

export {
  dependsOnDesign,
  expectedLabels,
  formatMistake,
  isStepNote,
  type Language,
  type MilestoneText,
  type Mistake,
  type MistakeText,
} from './texts.ts';

const eventsIn = (language: Language): EventTexts =>
  Object.assign(
    {},
    wordTemplates[language],
    commonEvents[language],
    ...allStages.map(({ texts }) => texts[language].events),
  );

/** The templates for the encoded lines of all traces. */
export const eventTexts: Readonly<Record<Language, EventTexts>> = { en: eventsIn('en'), ja: eventsIn('ja') };

export const stageTitle = (stage: string, language: Language): string | undefined =>
  findStage(stage)?.texts[language].title;

/** Returns the texts of a milestone, or `undefined` if the stage has no such milestone. Accepts old ids. */
export function milestoneText(stage: string, id: string, language: Language): MilestoneText | undefined {
  const found = findStage(stage);
  return found?.texts[language].milestones[found.oldIds?.[id] ?? id];
}

/** Returns `undefined` for a stored mistake that this version does not know. The stored English message is still valid. */
export function mistakeText(stage: string, { id, values }: Mistake, language: Language): MistakeText | undefined {
  // Also searches the texts of the other stages that the nodes run in this stage's tests, because random runs check
  // their rules too.
  const stages = [stage, ...(findStage(stage)?.runsWith ?? [])];
  const catalogues: readonly MistakeTexts[] = stages.map((name) => findStage(name)?.texts[language].mistakes ?? {});
  const describe = [...catalogues, shared[language]].find((texts) => Object.hasOwn(texts, id))?.[id];
  try {
    // An earlier release stored an AppendEntries as one line of notation, without the fields that today's texts read.
    if (Reflect.get(values, 'append')?.content !== undefined) return undefined;
    return describe?.(values as never);
  } catch {
    // The values were stored by another version and do not fit this text.
    return undefined;
  }
}
