/** The top of the left column: the stage, its steps with their states, and the points. */
import { isGoingFurther } from '@weekend/workshop/main-path';
import { countMainSteps, mainSteps } from '@weekend/workshop/step-position';
import type { FunctionComponent } from 'preact';
import type { StageCard, TaskStep } from '../../../server/http-types.ts';
import { words } from '../../messages/words.ts';
import { linkToStep, stateOfStep } from '../progress.ts';
import { shown } from './grades.ts';
import type { CurrentStep } from './use-step.ts';

const signs = { passed: '✔', failed: '✘', 'not-written': undefined, 'not-graded': undefined, 'not-reached': undefined };

type Position = { card: StageCard } & Pick<CurrentStep, 'steps' | 'step' | 'position'>;

export const StepHeader: FunctionComponent<Position> = (props) => {
  const { card, steps, step } = props;
  const main = mainSteps(card, steps);
  const isMain = main.includes(step);
  return (
    <header>
      <p class="quiet">
        {card.number} · {card.title} ·{' '}
        {words.value.grade.stepOf(step.number, (isMain ? main : steps).at(-1)?.number ?? 0)}
      </p>
      <div class="row">
        <StepList {...props} />
        <Status card={card} count={isMain ? countMainSteps(card, steps, card.milestones) : undefined} />
      </div>
    </header>
  );
};

/** Returns the state of a step. A step that the student has not begun never counts as failed. */
function stateInList({ card, position }: Position, step: TaskStep): keyof typeof signs {
  const [state, [first = '']] = [stateOfStep(card, step), step.milestones];
  if (state !== 'passed' && position?.ahead.includes(first)) return 'not-reached';
  return state === 'failed' && position?.step === step && !position.isBegun ? 'not-written' : state;
}

const StepList: FunctionComponent<Position> = (props) => (
  <nav class="step-list" aria-label={words.value.grade.steps}>
    {props.steps.map((step) => {
      const [first = ''] = step.milestones;
      const state = stateInList(props, step);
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
  </nav>
);

/** `count`: the steps of the main path, which replace the points. */
const Status: FunctionComponent<{ card: StageCard; count: { passed: number; all: number } | undefined }> = ({
  card: { stage, milestones, points },
  count,
}) => {
  const now = shown.value[stage];
  const w = words.value.grade;
  if (!now?.running && points.earned === 0 && !now?.grade) return null;
  const score = count ? w.mainPath(count.passed, count.all) : w.score(points.earned, points.possible);
  return (
    <p class="status-line quiet">
      {now?.running && <span class="spinner" aria-hidden="true" />}
      {now?.running ? w.underWay(now.done, milestones.length) : score}
    </p>
  );
};
