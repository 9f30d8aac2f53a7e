/** Answers "Why does this matter?": a run in which the student's file does harm, as a film and as a story. */
import type { FunctionComponent } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { language, words } from '../../messages/words.ts';
import { Alert } from '../parts/alert.tsx';
import { InlineCode } from '../parts/inline-code.tsx';
import { playScene, useExtraScene } from '../scene/requests.ts';
import { useSearch } from './use-search.ts';
import type { WhyAnswer, WhyJob } from './worker.ts';
import './why.css';

interface WhyProps {
  stage: string;
  /** The number of the step. */
  step: number;
  milestone: string;
  mistake?: WhyJob['mistake'];
  /** Receives the lines that made the wrong decision. */
  onLines(lines: { file: string; line: number }[]): void;
}

export const Why: FunctionComponent<WhyProps> = ({ stage, step, milestone, mistake, onLines }) => {
  const search = useSearch(stage, step, milestone, mistake);
  const section = useRef<HTMLElement>(null);
  const answer = typeof search === 'object' && 'texts' in search ? search : undefined;
  // The button that started the search has disappeared.
  useEffect(() => section.current?.focus(), []);
  useEffect(() => {
    const lines = answer?.run?.decision?.lines ?? [];
    if (lines.length > 0) onLines(lines);
    if (answer && document.activeElement === section.current) section.current?.scrollIntoView({ block: 'start' });
  }, [answer]);
  const w = words.value.puzzle;
  const status = search === 'searching' ? w.searching : search === 'timed-out' ? w.searchTimedOut : undefined;
  return (
    <section ref={section} class="why" tabIndex={-1}>
      <p role="status" class={answer ? 'why-heading' : 'quiet'}>
        {answer?.texts[language.value].heading ?? status}
      </p>
      {typeof search === 'object' && 'error' in search && <Alert text={w.searchFailed(search.error)} />}
      {answer && <Story {...answer} />}
    </section>
  );
};

const Story: FunctionComponent<WhyAnswer> = ({ run, picture, texts }) => {
  const { notes, story, harm, decision } = texts[language.value];
  const w = words.value.grade.film;
  useExtraScene(
    picture && { label: w.harm, title: w.harmTitle, text: harm ?? '', matters: '', tone: 'fails', picture },
  );
  return (
    <>
      {picture && (
        <button type="button" onClick={playScene}>
          <span aria-hidden="true">▶</span> {w.watchHarm}
        </button>
      )}
      {notes.map((note) => (
        <p key={note}>
          <InlineCode text={note} />
        </p>
      ))}
      {story.length > 0 && (
        <ol>
          {story.map(({ text, results, isDecision }, i) => (
            <li key={i} class={isDecision ? 'why-decision' : undefined}>
              <InlineCode text={[text, ...results].join(language.value === 'ja' ? '' : ' ')} />
            </li>
          ))}
        </ol>
      )}
      {harm && (
        <p class="why-harm">
          <InlineCode text={harm} />
        </p>
      )}
      {decision && (
        <p>
          <InlineCode text={decision} /> {run?.decision?.lines[0] && words.value.puzzle.linesMarked}
        </p>
      )}
    </>
  );
};
