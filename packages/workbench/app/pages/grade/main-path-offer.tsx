/** Links to the next stage when a stage's part of the main path is done. */
import { nextOnMainPath } from '@weekend/workshop/main-path';
import type { JSX } from 'preact';
import type { StageCard } from '../../../server/http-types.ts';
import { words } from '../../messages/words.ts';
import { stages } from './grades.ts';

export function MainPathOffer({ card }: { card: StageCard }): JSX.Element | null {
  const next = nextOnMainPath(card, stages.value);
  if (!next) return null;
  return (
    <p class="card main-path-offer">
      {words.value.grade.mainPathDone}
      <a href={`#/grade/${next.stage}`}>
        {next.number} · {next.title}
      </a>
    </p>
  );
}
