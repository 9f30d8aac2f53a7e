/** Asks the question of a passed step. After the prediction, the student's own file plays the answer, and its deciding beat reveals it. */
import { useSignal } from '@preact/signals';
import { findAnswerRun } from '@weekend/lessons/scenes';
import { choiceId, type Question } from '@weekend/workshop/steps';
import type { Predictions } from '@weekend/workshop/workspace/predictions';
import type { FunctionComponent } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { TaskStep } from '../../../server/http-types.ts';
import { announce } from '../../announce.tsx';
import { words } from '../../messages/words.ts';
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

/** A narrow screen shows the film on another tab than the question. */
const withoutWaiting = '(prefers-reduced-motion: reduce), (max-width: 899px)';

export const StepQuestion: FunctionComponent<{ stage: string; step: TaskStep }> = ({ stage, step }) => {
  const { milestones, question } = step;
  const [milestone] = milestones;
  return question && milestone ? <QuestionView key={milestone} {...{ stage, milestone, question }} /> : null;
};

const QuestionView: FunctionComponent<QuestionProps> = ({ stage, milestone, question }) => {
  const { text, choices, answer, reason } = question;
  const w = words.value.grade.question;
  const key = `${stage}/${milestone}`;
  const predictions = useJson<Predictions>('/api/predictions');
  // An earlier prediction does not replace the step's own scene until the student asks for its run.
  const clicked = useSignal(0);
  const isWaiting = useSignal(false);
  const storedId = predictions?.[key];
  const choice = clicked.value || (storedId && question.ids.indexOf(storedId) + 1);
  const run = findAnswerRun(shown.value[stage]?.grade?.scenes, milestone, choiceId(question, answer));
  const rightChoice = choices[answer - 1] ?? '';
  const played = clicked.value ? run : undefined;
  // A new grade can take the film away.
  const isRevealed = Boolean(choice) && !(isWaiting.value && played);
  const verdictOf = (number: number): string => (number === answer ? w.right : w.wrong);
  const section = useRef<HTMLElement>(null);
  // The buttons below the choices disappear after a click, so the student's choice takes the focus.
  const keepFocus = (): void => {
    if (section.current?.contains(document.activeElement))
      section.current.querySelector<HTMLElement>('[aria-pressed="true"]')?.focus({ preventScroll: true });
  };
  const watch = (number: number): void => {
    keepFocus();
    clicked.value = number;
  };
  const reveal = (): void => {
    keepFocus();
    isWaiting.value = false;
    announce(verdictOf(clicked.value) + rightChoice);
  };
  const heading = isRevealed
    ? { title: w.answerTitle, text: rightChoice }
    : { title: w.predictionTitle, text: choices[clicked.value - 1] ?? '', onDecided: reveal };
  useExtraScene(played && { ...heading, label: w.answer, matters: '', works: true, picture: played.picture });
  useEffect(() => {
    if (played) playScene();
  }, [Boolean(played)]);

  const signOf = (number: number): string => (number === answer ? '✔ ' : number === choice ? '✘ ' : '');
  const predict = (number: number): void => {
    if (isRevealed) return;
    if (!choice) void post(`/api/predictions/${key}/${choiceId(question, number)}`);
    isWaiting.value = !choice && run?.picture?.kind === 'film' && !matchMedia(withoutWaiting).matches;
    clicked.value ||= number;
    if (isWaiting.value) announce(w.playing);
    else reveal();
  };
  return (
    <section ref={section} class="question" aria-label={w.title}>
      <h3>{w.title}</h3>
      <p>
        <Sentence text={text} />
      </p>
      <div class="choices">
        {choices.map((each, i) => (
          <button
            key={i}
            type="button"
            class={isRevealed && i + 1 === answer ? 'right' : undefined}
            aria-pressed={i + 1 === choice}
            aria-disabled={isRevealed}
            onClick={() => predict(i + 1)}
          >
            <span>
              {isRevealed ? signOf(i + 1) : ''}
              <Sentence text={each} />
            </span>
          </button>
        ))}
      </div>
      {choice && !isRevealed ? (
        <p>
          {w.playing}{' '}
          <button type="button" class="link" onClick={reveal}>
            {w.reveal}
          </button>
        </p>
      ) : null}
      {choice && isRevealed ? (
        <>
          <p class="reason">
            <strong>
              {verdictOf(choice)}
              <Sentence text={rightChoice} />
            </strong>
            <br />
            <Sentence text={reason} />
          </p>
          {run && !played && (
            <button type="button" class="link" onClick={() => watch(choice)}>
              {w.watch}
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
