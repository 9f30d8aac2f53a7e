/** Offers the question of a passed step, and asks it in place of the step's film. After the prediction, the student's own file plays the answer, and its deciding beat reveals it. */
import { findAnswerRun } from '@weekend/lessons/scenes';
import { choiceId, type Question } from '@weekend/workshop/steps';
import type { FunctionComponent } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { announce } from '../../announce.tsx';
import { words } from '../../messages/words.ts';
import { InlineCode } from '../parts/inline-code.tsx';
import {
  type ExtraScene,
  isAnswerPlaying,
  isQuestionOpen,
  playRequest,
  playScene,
  useExtraScene,
} from '../scene/requests.ts';
import { findLastGrade, gradeForScene } from './grades.ts';
import { focusMainButton } from './main-button.ts';
import type { Prediction } from './use-prediction.ts';
import './question.css';

interface QuestionProps {
  stage: string;
  /** The first milestone of the step. */
  milestone: string;
  question: Question;
  prediction: Prediction;
}

/** A narrow screen shows the film on another tab than the question. */
const withoutWaiting = '(prefers-reduced-motion: reduce), (max-width: 899px)';

export const StepQuestion: FunctionComponent<QuestionProps & { isNext: boolean }> = (props) => {
  const { isLoaded, choice } = props.prediction;
  const w = words.value.grade.question;
  useLayoutEffect(() => closeQuestion, []);
  if (isQuestionOpen.value) return <QuestionView {...props} />;
  const open = (): void => {
    isQuestionOpen.value = true;
    gradeForScene(props.stage);
  };
  return isLoaded ? (
    <button type="button" class={props.isNext ? 'primary' : 'link'} onClick={open}>
      {props.isNext ? w.open : choice === undefined ? w.optional : w.reopen}
    </button>
  ) : null;
};

function closeQuestion(): void {
  isQuestionOpen.value = false;
  isAnswerPlaying.value = false;
}

const QuestionView: FunctionComponent<QuestionProps> = ({ stage, milestone, question, prediction }) => {
  const { text, choices, answer, reason } = question;
  const { choice = 0 } = prediction;
  const w = words.value.grade.question;
  const picture = findAnswerRun(findLastGrade(stage)?.grade.scenes, milestone, choiceId(question, answer))?.picture;
  const rightChoice = choices[answer - 1] ?? '';
  const isRevealed = choice > 0 && !isAnswerPlaying.value;
  const verdictOf = (number: number): string => (number === answer ? w.right : w.wrong);
  const section = useRef<HTMLElement>(null);
  useLayoutEffect(() => section.current?.focus(), []);
  const reveal = (): void => {
    // The button below the choices disappears, so the student's choice takes the focus.
    if (section.current?.contains(document.activeElement))
      section.current.querySelector<HTMLElement>('[aria-pressed="true"]')?.focus({ preventScroll: true });
    isAnswerPlaying.value = false;
    announce(verdictOf(choice) + rightChoice);
  };
  const chooseScene = (): ExtraScene | undefined => {
    const scene = { label: w.answer, matters: '', tone: 'asking' as const, picture };
    if (isRevealed && choice !== answer) return { ...scene, tone: 'differs', title: w.wrong, text: rightChoice };
    if (isRevealed) return { ...scene, tone: 'works', title: w.answerTitle, text: rightChoice };
    if (choice) return { ...scene, title: w.predictionTitle, text: choices[choice - 1] ?? '', onDecided: reveal };
    // A table or a timeline would show the answer.
    return picture?.kind === 'film' && picture.film.situation !== undefined
      ? { ...scene, title: w.startTitle, text: w.startText, onlyBeat: picture.film.situation }
      : undefined;
  };
  useExtraScene(picture && chooseScene());
  // The run of an earlier answer opens at its deciding beat.
  const isNewAnswer = useRef(choice).current !== choice;
  useEffect(() => {
    // Stays on this tab, because a narrow screen would hide the explanation.
    if (isNewAnswer && picture) playRequest.value = {};
    // A new grade can take the film away.
    if (!picture && isAnswerPlaying.value) reveal();
  }, [isNewAnswer, Boolean(picture)]);

  const signOf = (number: number): string => (number === answer ? '✔ ' : number === choice ? '✘ ' : '');
  const predict = (number: number): void => {
    if (isRevealed) return;
    if (choice) {
      reveal();
      return;
    }
    prediction.save(number);
    isAnswerPlaying.value = picture?.kind === 'film' && !matchMedia(withoutWaiting).matches;
    announce(isAnswerPlaying.value ? w.playing : verdictOf(number) + rightChoice);
  };
  const leave = (): void => {
    if (!choice) prediction.save(0);
    closeQuestion();
    focusMainButton();
  };
  return (
    <section
      ref={section}
      class={choice ? 'question' : 'question unanswered'}
      aria-label={w.title}
      aria-describedby="question-text"
      tabIndex={-1}
    >
      <h3>{w.title}</h3>
      <p id="question-text">
        <Sentence text={text} />
      </p>
      <div class="buttons choices">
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
        <>
          <p>{w.playing}</p>
          <button type="button" class="primary" onClick={reveal}>
            {w.reveal}
          </button>
        </>
      ) : null}
      {isRevealed && (
        <p class="reason">
          <strong>
            {verdictOf(choice)}
            <Sentence text={rightChoice} />
          </strong>
          <br />
          <Sentence text={reason} />
        </p>
      )}
      {isRevealed && picture && (
        <button type="button" class="link narrow-only" onClick={playScene}>
          {words.value.grade.film.watchHarm}
        </button>
      )}
      <button type="button" class="link" onClick={leave}>
        {choice ? w.close : w.skip}
      </button>
    </section>
  );
};

/** Shows the Markdown that questions use: code and emphasis. */
const Sentence: FunctionComponent<{ text: string }> = ({ text }) => (
  <>{text.split('*').map((part, i) => (i % 2 === 1 ? <em key={i}>{part}</em> : <InlineCode key={i} text={part} />))}</>
);
