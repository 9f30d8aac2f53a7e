/** Finds the slides of the main path: those of the sections that its steps link. The decks and the run sheets both use this file. */
import { basename } from 'node:path';
import { isGoingFurther } from '@weekend/workshop/main-path';
import { type Stage, stages } from '@weekend/workshop/stages';
import type { Step } from '@weekend/workshop/steps';
import { readTask } from '@weekend/workshop/task';
import type { Language } from '../languages.ts';
import type { Page } from '../pages.ts';
import { slug } from '../slug.ts';
import type { Slide } from './from-chapter.ts';

/** Returns all steps of a side trip, and of other stages those that do not go further. */
export const mainSteps = (stage: Stage, language: Language): Step[] =>
  readTask(stage, language).steps.filter(({ milestones: [first] }) => !first || !isGoingFurther(stage, first));

/** Returns the slides of a chapter that the main path needs. If no step links the chapter, these are all its slides. */
export function mainSlides({ source, language }: Page, slides: readonly Slide[]): readonly Slide[] {
  const links = stages
    .flatMap((stage) => [
      readTask(stage, language).introduction,
      ...mainSteps(stage, language).map(({ book }) => `(${book?.href})`),
    ])
    .join();
  const linked = slides.filter(({ title }) => links.includes(`${basename(source)}#${slug(title)})`));
  return linked.length > 0 ? linked : slides;
}
