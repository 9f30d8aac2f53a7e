/** The top of the left column: the stage, its steps with their states, and the points. */
import { isGoingFurther } from '@weekend/workshop/main-path';
import type { FunctionComponent } from 'preact';
import type { StageCard } from '../../../server/http-types.ts';
import { words } from '../../messages/words.ts';
import { linkToStep, stateOfStep } from '../progress.ts';
import { shown } from './grades.ts';
import type { CurrentStep } from './use-step.ts';

const signs = { passed: '✔', failed: '✘', 'not-written': undefined, 'not-graded': undefined };

type Position = { card: StageCard } & Omit<CurrentStep, 'result'>;

export const StepHeader: FunctionComponent<Position> = ({ card, steps, step }) => (
  <header>
    <p class="quiet">
      {card.number} · {card.title} · {words.value.grade.stepOf(steps.indexOf(step) + 1, steps.length)}
    </p>
    <div class="row">
      <StepList card={card} steps={steps} step={step} />
      <Status card={card} />
    </div>
  </header>
);

const StepList: FunctionComponent<Position> = (props) => (
  <nav class="step-list" aria-label={words.value.grade.steps}>
    {props.steps.map((step, i) => {
      const [first = ''] = step.milestones;
      const state = stateOfStep(props.card, step);
      const label = `${i + 1}. ${step.title.replaceAll('`', '')} (${words.value.grade.states[state]})`;
      return (
        <a
          key={first}
          href={linkToStep(props.card, first)}
          class={isGoingFurther(props.card, first) ? `${state} further` : state}
          title={label}
          aria-label={label}
          aria-current={step === props.step ? 'step' : undefined}
        >
          {signs[state] ?? i + 1}
        </a>
      );
    })}
  </nav>
);

const Status: FunctionComponent<{ card: StageCard }> = ({ card: { stage, milestones, points } }) => {
  const now = shown.value[stage];
  const w = words.value.grade;
  if (!now?.running && points.earned === 0 && !now?.grade) return null;
  return (
    <p class="status-line quiet">
      {now?.running && <span class="spinner" aria-hidden="true" />}
      {now?.running ? w.underWay(now.done, milestones.length) : w.score(points.earned, points.possible)}
    </p>
  );
};
