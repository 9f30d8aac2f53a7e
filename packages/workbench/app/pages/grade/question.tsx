/** Asks the question of a passed step. After the prediction, the student's own file plays the answer. */
import { useSignal } from '@preact/signals';
import { findAnswerRun } from '@weekend/harm/scenes';
import type { Question } from '@weekend/workshop/steps';
import type { Predictions } from '@weekend/workshop/workspace/predictions';
import type { FunctionComponent } from 'preact';
import { useEffect } from 'preact/hooks';
import type { TaskStep } from '../../../server/http-types.ts';
import { announce } from '../../announce.tsx';
import { language, words } from '../../messages/words.ts';
import { InlineCode } from '../parts/inline-code.tsx';
import { playScene, useExtraScene } from '../scene/requests.ts';
import { post } from '../server.ts';
import { useJson } from '../use-json.ts';
import { shown } from './grades.ts';
import './question.css';

interface QuestionProps {
  stage: string;
  /** The first milestone of the step. */
  milestone: string;
  question: Question;
}

export const StepQuestion: FunctionComponent<{ stage: string; step: TaskStep }> = ({ stage, step }) => {
  const { milestones, question } = step;
  const [milestone] = milestones;
  return question && milestone ? <QuestionView key={milestone} {...{ stage, milestone, question }} /> : null;
};

const QuestionView: FunctionComponent<QuestionProps> = ({ stage, milestone, question }) => {
  const { text, choices, answer, reason } = question;
  const w = words.value.grade.question;
  const key = `${stage}/${milestone}`;
  const stored = useJson<Predictions>('/api/predictions')?.[key];
  // An earlier prediction does not replace the step's own scene until the student asks for its run.
  const clicked = useSignal(0);
  const choice = clicked.value || stored;
  const run = findAnswerRun(shown.value[stage]?.grade?.scenes, milestone, answer, language.value);
  const rightChoice = choices[answer - 1] ?? '';
  const played = clicked.value ? run : undefined;
  useExtraScene(
    played && {
      label: w.answer,
      title: w.answerTitle,
      text: rightChoice,
      matters: '',
      works: true,
      picture: played.picture,
    },
  );
  useEffect(() => {
    if (played) playScene();
  }, [Boolean(played)]);

  const verdictOf = (number: number): string => (number === answer ? w.right : w.wrong);
  const signOf = (number: number): string => (number === answer ? '✔ ' : number === choice ? '✘ ' : '');
  const predict = (number: number): void => {
    if (choice) return;
    clicked.value = number;
    announce(verdictOf(number) + rightChoice);
    void post(`/api/predictions/${key}/${number}`);
  };
  return (
    <section class="question" aria-label={w.title}>
      <h3>{w.title}</h3>
      <p>
        <Sentence text={text} />
      </p>
      <div class="choices">
        {choices.map((each, i) => (
          <button
            key={i}
            type="button"
            class={choice && i + 1 === answer ? 'right' : undefined}
            aria-pressed={i + 1 === choice}
            aria-disabled={Boolean(choice)}
            onClick={() => predict(i + 1)}
          >
            <span>
              {choice ? signOf(i + 1) : ''}
              <Sentence text={each} />
            </span>
          </button>
        ))}
      </div>
      {choice ? (
        <>
          <p class="reason">
            <strong>
              {verdictOf(choice)}
              <Sentence text={rightChoice} />
            </strong>
            <br />
            <Sentence text={reason} />
          </p>
          {played?.note && (
            <p class="quiet">
              <InlineCode text={played.note} />
            </p>
          )}
          {run && !played && (
            <button type="button" onClick={() => (clicked.value = choice)}>
              <span aria-hidden="true">▶</span> {w.watch}
            </button>
          )}
        </>
      ) : null}
    </section>
  );
};

/** Shows the Markdown that questions use: code and emphasis. */
const Sentence: FunctionComponent<{ text: string }> = ({ text }) => (
  <>{text.split('*').map((part, i) => (i % 2 === 1 ? <em key={i}>{part}</em> : <InlineCode key={i} text={part} />))}</>
);
