/** Divides the stages into the lists of the first page. */
import { type Part, stagesIn } from '@weekend/workshop/course-table';
import type { StageCard } from '../http-types.ts';

/** Returns the stages by their heading: the sections of the mentor's course, or else the parts with these `titles`. */
export function stageLists(cards: readonly StageCard[], titles: Record<Part, string>): [string, StageCard[]][] {
  if (cards.some(({ section }) => section)) return [...Map.groupBy(cards, ({ section = '' }) => section)];
  return Object.entries(titles).map(([part, title]) => [title, stagesIn(part as Part, cards)]);
}
