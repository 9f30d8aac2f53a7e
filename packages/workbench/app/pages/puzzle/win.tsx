/** The end of a puzzle: the harm, what the rule changes, and where to continue. */
import { describeHarm, type Game, type Puzzle, puzzles, puzzleTexts } from '@weekend/lessons/puzzles';
import type { FunctionComponent } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { language, words } from '../../messages/words.ts';
import { linkTo } from '../../router.ts';
import { InlineCode } from '../parts/inline-code.tsx';
import { addressOf } from './list.tsx';

interface WinProps {
  puzzle: Puzzle;
  game: Game;
  /** The same moves with the rule. */
  restored: Game;
  showsReplay: boolean;
  onReplay(): void;
}

export const Win: FunctionComponent<WinProps> = ({ puzzle, game, restored, showsReplay, onReplay }) => {
  const box = useRef<HTMLElement>(null);
  useEffect(() => box.current?.focus(), []);
  const w = words.value.puzzle;
  const next = puzzles[puzzles.indexOf(puzzle) + 1];
  const skipped = game.moves.length - restored.moves.length;
  return (
    <section ref={box} class="puzzle-win" tabIndex={-1} aria-labelledby="puzzle-won">
      <div aria-live="polite">
        <h2 id="puzzle-won">{showsReplay ? w.replay : w.won(game.moves.length - puzzle.start.length)}</h2>
        {!showsReplay && game.harm && (
          <p>
            <InlineCode text={describeHarm(game.harm, language.value)} />
          </p>
        )}
        <p>{puzzleTexts(puzzle.id, language.value).lesson}</p>
        <p>
          {!restored.harm && `${w.restored} ${puzzleTexts(puzzle.id, language.value).withRule}`}{' '}
          {showsReplay && skipped > 0 && w.skipped(skipped)}
        </p>
      </div>
      <div class="row">
        <button type="button" onClick={onReplay}>
          {showsReplay ? w.withoutRule : w.withRule}
        </button>
        {next && (
          <a class="button primary" href={addressOf(next)}>
            {w.next}
          </a>
        )}
        <a
          class={next ? 'button' : 'button primary'}
          href={`${linkTo('grade')}/${puzzle.stage}?rule=${puzzle.milestone}`}
        >
          {w.implement}
        </a>
      </div>
      <p class="quiet">{w.share}</p>
    </section>
  );
};
