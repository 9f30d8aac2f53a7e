/** Shows a failure: the rule, what the code did, what was expected, the events, and a hint on request. */
import { isGoingFurther } from '@weekend/workshop/main-path';
import type { StageCard, WireFailure, WireResult } from '../../../server/http-types.ts';
import { announce } from '../../announce.tsx';
import { words } from '../../messages/words.ts';
import { Scroller } from '../../scroller.tsx';
import { InlineCode } from '../parts/inline-code.tsx';
import { trouble } from '../playground/model.ts';
import { Hints } from './hints.tsx';

export const FailureView = ({
  result,
  problem,
  card,
}: {
  result: WireResult;
  problem: string | undefined;
  card: StageCard;
}) => {
  const { failure } = result;
  if (!failure) return null;
  const w = words.value.grade;
  if (failure.kind === 'not-written')
    return (
      <section class="card letter" aria-label={w.whatIsNext}>
        <h2>
          <InlineCode text={isGoingFurther(card, result.id) ? w.further(result.title) : w.next(result.title)} />
        </h2>
        <p lang={failure.language}>
          <InlineCode text={sentence(failure.message)} />
        </p>
        <p class="quiet">
          {w.writeIt.before}
          <code>{card.stub}</code>
          {w.writeIt.after}
        </p>
      </section>
    );
  return (
    <section class="card pane letter" aria-label={w.whatBroke}>
      <h2 class="failed">
        <span aria-hidden="true">✘ </span>
        <InlineCode text={problem === undefined ? result.title : failure.rule} />
      </h2>
      <p class="quiet rule" lang={failure.language}>
        <InlineCode text={problem === undefined ? failure.rule : w.notToItsEnd} />
      </p>
      <p class="letter-text" lang={failure.language}>
        <InlineCode text={sentence(failure.message)} />
      </p>
      {(!failure.link || trouble.value) && <Story failure={failure} />}
      <div class="row">
        {problem === undefined ? (
          <Hints stage={card.stage} milestone={result.id} title={result.title} first={failure.hint} />
        ) : (
          failure.hint && (
            <p class="hint">
              <InlineCode text={failure.hint} />
            </p>
          )
        )}
        {failure.link && <a href={failure.link.replace(/^\//, '')}>{w.seeIt}</a>}
        <Again failure={failure} />
      </div>
    </section>
  );
};

const Story = ({ failure: { story, kind, rule } }: { failure: WireFailure }) => {
  // The rule is already shown above the events.
  const lines = story.at(-1) === `✘ ${rule}` ? story.slice(0, -1) : story;
  if (lines.length === 0) return null;
  return (
    <>
      <h3>{kind === 'problem' ? words.value.grade.where : words.value.grade.story}</h3>
      <Scroller class="scroll story" label={words.value.grade.storyLines}>
        <ol>
          {lines.map((line, i) => (
            <li key={`${i} ${line}`}>
              {/* Many fonts have no symbol for a line feed. */}
              <code>{line.replaceAll('␊', '\\n')}</code>
            </li>
          ))}
        </ol>
      </Scroller>
    </>
  );
};

const Again = ({ failure: { replay } }: { failure: WireFailure }) => {
  const w = words.value.grade;
  const copy = () =>
    navigator.clipboard.writeText(replay).then(
      () => announce(w.copied),
      () => announce(w.notCopied),
    );
  return (
    <details>
      <summary>{w.inTheTerminal}</summary>
      <div class="command">
        <code>{replay}</code>
        <button type="button" class="small" onClick={copy}>
          {w.copy}
          <span class="visually-hidden">{w.copyWhat}</span>
        </button>
      </div>
    </details>
  );
};

function sentence(text: string): string {
  const ended = words.value.shell.ended(text);
  // Starts an English sentence with a capital letter, except if it begins with a name, such as `c2` or `evaluate(`.
  return ended.replace(/^[a-z](?=[a-z]*,? [ -~])/, (letter) => letter.toUpperCase());
}
