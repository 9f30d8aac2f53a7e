/** Shows what to do when a stage, or its part of the main path, is done. */
import { nextOnMainPath } from '@weekend/workshop/main-path';
import type { FunctionComponent } from 'preact';
import type { StageCard } from '../../../server/http-types.ts';
import { words } from '../../messages/words.ts';
import { stages } from './grades.ts';

export const MainPathOffer: FunctionComponent<{ card: StageCard }> = ({ card }) => {
  const next = nextOnMainPath(card, stages.value);
  if (!next) return null;
  return (
    <p class="card main-path-offer">
      {words.value.grade.mainPathDone}
      <StageLink card={next} />
    </p>
  );
};

export const Passed: FunctionComponent<{ card: StageCard }> = ({ card }) => {
  const { grade: w, shell } = words.value;
  const next = stages.value.find(({ number }) => number > card.number);
  return (
    <section class="card good-card" aria-label={w.allHolds}>
      <h2>{shell.ended(w.allHolds)}</h2>
      {card.playable && (
        <p>
          {w.seeItLead}
          <a href="#/cluster">{w.startCluster}</a>
        </p>
      )}
      {next ? (
        <p>
          {next.mainPath ? w.nextStage : w.further('')}
          <StageLink card={next} />
        </p>
      ) : (
        <p>{w.lastStage}</p>
      )}
    </section>
  );
};

const StageLink: FunctionComponent<{ card: StageCard }> = ({ card }) => (
  <a class="stage-link" href={`#/grade/${card.stage}`}>
    {card.number} · {card.title}
  </a>
);
