/** The milestones of a stage in order. Each opens to show its rule, and then its hints. */

import { isGoingFurther } from '@weekend/workshop/main-path';
import { useEffect, useRef } from 'preact/hooks';
import type { MilestoneCard, StageCard, WireResult } from '../../../server/http-types.ts';
import { words } from '../../messages/words.ts';
import { InlineCode } from '../parts/inline-code.tsx';
import type { Shown } from './grades.ts';
import { Hints } from './hints.tsx';

type State = 'holds' | 'broken' | 'not-written' | 'unknown' | 'waiting';

const marks: Record<State, string> = {
  holds: '✔',
  broken: '✘',
  'not-written': '·',
  unknown: '·',
  waiting: '…',
};

/** `current`: the id of the milestone to which the list scrolls. */
export const Milestones = ({
  card,
  now,
  current,
}: {
  card: StageCard;
  now: Shown | undefined;
  current: string | undefined;
}) => {
  const list = useRef<HTMLOListElement>(null);
  useEffect(() => {
    const item = list.current?.children[card.milestones.findIndex(({ id }) => id === current)];
    if (item instanceof HTMLElement) list.current?.scrollTo({ top: item.offsetTop - 70 });
  }, [current, card.title]);
  return (
    <ol ref={list} class="milestones pane goals" aria-label={words.value.grade.milestones}>
      {card.milestones.map((milestone) => (
        <Milestone
          key={milestone.id}
          stage={card.stage}
          milestone={milestone}
          path={card.mainPath && (isGoingFurther(card, milestone.id) ? 'goingFurther' : 'mainPath')}
          state={stateOf(milestone, now)}
          result={now?.results[milestone.id]}
        />
      ))}
    </ol>
  );
};

const Milestone = ({
  stage,
  milestone,
  path,
  state,
  result,
}: {
  stage: string;
  milestone: MilestoneCard;
  path: 'mainPath' | 'goingFurther' | undefined;
  state: State;
  result: WireResult | undefined;
}) => {
  const w = words.value.grade;
  return (
    <li class={`milestone ${state}`}>
      <details>
        <summary>
          <span class="state-sign" aria-hidden="true">
            {marks[state]}
          </span>
          <span class="what">
            <InlineCode text={milestone.title} />{' '}
            {path && <small class={path === 'mainPath' ? 'path main' : 'path'}>{w[path]}</small>}
          </span>
          <span class="visually-hidden">, {w[state]}, </span>
          <span class="points">{milestone.points > 0 ? w.points(milestone.points) : ''}</span>
        </summary>
        <div class="inside">
          <p>
            <strong>{w.rule}</strong> <InlineCode text={milestone.rule} />
          </p>
          {result?.failure && result.failure.kind !== 'not-written' && (
            <p>
              <InlineCode text={result.failure.message} />
            </p>
          )}
          <Hints stage={stage} milestone={milestone.id} title={milestone.title} first={result?.failure?.hint} />
        </div>
      </details>
    </li>
  );
};

function stateOf({ id, state }: MilestoneCard, now: Shown | undefined): State {
  const result = now?.results[id];
  if (!result) return now?.running ? 'waiting' : fromKept[state];
  if (!result.failure) return 'holds';
  switch (result.failure.kind) {
    case 'broken':
    case 'threw':
    case 'problem':
      return 'broken';
    case 'not-written':
      return 'not-written';
    case 'not-reached':
      return 'unknown';
    default:
      return result.failure.kind satisfies never;
  }
}

const fromKept: Record<MilestoneCard['state'], State> = {
  passed: 'holds',
  failed: 'broken',
  'not-written': 'not-written',
  'not-graded': 'unknown',
};
