/** The top of the left column: the stage, and its steps with their states. */
import { isGoingFurther } from '@weekend/workshop/main-path';
import { lastKnownStateOfStep, mainSteps, markOfStep, type StepMark } from '@weekend/workshop/step-position';
import type { FunctionComponent } from 'preact';
import type { StageCard } from '../../../server/http-types.ts';
import { words } from '../../messages/words.ts';
import { linkToStep } from '../progress.ts';
import { shown } from './grades.ts';
import type { CurrentStep } from './use-step.ts';

const signs: Partial<Record<StepMark, string>> = { passed: '✔', 'passed-before': '?', failed: '✘' };

type Position = { card: StageCard } & Pick<CurrentStep, 'steps' | 'step' | 'position'>;

/** The steps that go further appear when the main path is done. */
export const StepHeader: FunctionComponent<Position> = (props) => {
  const { card, steps, step } = props;
  const w = words.value.grade;
  const main = mainSteps(card, steps);
  const isMain = main.includes(step);
  const showsFurther = !isMain || main.every((each) => lastKnownStateOfStep(card, each) === 'passed');
  const further = showsFurther ? steps.filter((each) => !main.includes(each)) : [];
  const now = shown.value[card.stage];
  return (
    <header>
      <p class="quiet stage-line">
        <span>
          {card.number} · {card.title} · {isMain ? w.stepOf(step.number, main.length) : w.furtherStep(step.number)}
        </span>
        {now?.running && (
          <span class="status-line">
            <span class="spinner" aria-hidden="true" />
            {w.underWay}
          </span>
        )}
      </p>
      <nav class="row step-list" aria-label={w.steps}>
        <Circles {...props} steps={main} />
        {further.length > 0 && <span class="quiet">{w.furtherSteps}</span>}
        <Circles {...props} steps={further} />
      </nav>
    </header>
  );
};

const Circles: FunctionComponent<Position> = (props) => (
  <>
    {props.steps.map((step) => {
      const [first = ''] = step.milestones;
      const state = markOfStep(props.card, step, props.position);
      const label = `${step.number}. ${step.title.replaceAll('`', '')} (${words.value.grade.states[state]})`;
      return (
        <a
          key={first}
          href={linkToStep(props.card, first)}
          class={isGoingFurther(props.card, first) ? `${state} further` : state}
          title={label}
          aria-label={label}
          aria-current={step === props.step ? 'step' : undefined}
        >
          {signs[state] ?? step.number}
        </a>
      );
    })}
  </>
);
