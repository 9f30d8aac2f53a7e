/** One puzzle: the task on the left, and the cluster with its moves and its diagram on the right. */
import { useSignal } from '@preact/signals';
import {
  choices,
  findPuzzle,
  formatMoves,
  type Game,
  introduction,
  type Move,
  numberedPuzzles,
  type Puzzle,
  playPuzzle,
  puzzles,
  puzzleTexts,
} from '@weekend/lessons/puzzles';
import type { Stages } from '@weekend/raft';
import { makeFilm } from '@weekend/trace-view/film';
import type { FunctionComponent } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { announce } from '../../announce.tsx';
import { language, words } from '../../messages/words.ts';
import { FilmPicture } from '../film/film-picture.tsx';
import { Cards } from './cards.tsx';
import { History } from './history.tsx';
import { addressOf, PuzzleList } from './list.tsx';
import { describeLastMove } from './move-labels.ts';
import { Win } from './win.tsx';

interface PlayProps {
  puzzle: Puzzle;
  references: Stages;
  /** The player's moves, without those of the puzzle's start. */
  moves: readonly Move[];
}

export const Play: FunctionComponent<PlayProps> = ({ puzzle, references, moves }) => {
  // The moves for which the player has asked for the replay. After an undo, the replay is hidden again.
  const replayed = useSignal<string | undefined>(undefined);
  // On a phone, the links to the puzzles are at the end of the page.
  useLayoutEffect(() => void scrollTo(0, 0), []);
  const game = playPuzzle(puzzle, references, moves);
  const restored = game.harm && playPuzzle(puzzle, references, moves, { hasRule: true });
  const showsReplay = restored !== undefined && replayed.value === formatMoves(moves);
  const isGuided = puzzle.isGuided === true && formatMoves(puzzle.solution).startsWith(formatMoves(moves));
  const offered = isGuided ? puzzle.solution.slice(moves.length, moves.length + 1) : choices(game, puzzle);
  const hasClient = [...puzzle.allows, ...puzzle.start.map((move) => move.do)].includes('put');
  const lanes = [...(hasClient ? ['client'] : []), ...game.nodes];
  const w = words.value.puzzle;

  function go(next: readonly Move[]): void {
    location.replace(addressOf(puzzle, next));
    announce(describeLastMove(playPuzzle(puzzle, references, next)));
  }

  return (
    <div class="puzzle">
      <div class="puzzle-task">
        <Task puzzle={puzzle} isWon={game.isOver} />
        {restored ? (
          <Win
            {...{ puzzle, game, restored, showsReplay }}
            onReplay={() => (replayed.value = showsReplay ? undefined : formatMoves(moves))}
          />
        ) : (
          isGuided && (
            <p class="puzzle-guide" aria-live="polite">
              <strong>{w.step(moves.length + 1, puzzle.solution.length)}</strong>{' '}
              {puzzleTexts(puzzle.id, language.value).guide?.[moves.length]}
            </p>
          )
        )}
        {!restored && offered.length === 0 && <p class="puzzle-guide">{w.noMoves}</p>}
        <div class="row">
          <button type="button" aria-disabled={moves.length === 0} data-repeats onClick={() => go(moves.slice(0, -1))}>
            {w.undo}
          </button>
          <button type="button" aria-disabled={moves.length === 0} onClick={() => go([])}>
            {w.again}
          </button>
          <span class="quiet">{w.moves(moves.length)}</span>
        </div>
        {!restored && <Help puzzle={puzzle} hasHints={!isGuided} />}
      </div>
      <div class="puzzle-board">
        <GamePicture game={showsReplay ? restored : game} {...{ puzzle, hasClient }} />
        <Cards
          game={showsReplay ? restored : game}
          {...{ lanes, offered, isGuided }}
          onMove={(move) => go([...moves, move])}
        />
        <History puzzle={puzzle} game={game} restored={showsReplay ? restored : undefined} lanes={lanes} />
      </div>
      <PuzzleList current={puzzle} isWon={restored !== undefined} />
    </div>
  );
};

const Task: FunctionComponent<{ puzzle: Puzzle; isWon: boolean }> = ({ puzzle, isWon }) => {
  const { title, rule, missing, situation, goal } = puzzleTexts(puzzle.id, language.value);
  const isFirst = puzzle === puzzles[0];
  const example = findPuzzle('replaced-entry');
  const [first] = introduction(language.value);
  const w = words.value.puzzle;
  return (
    <>
      <header>
        <p class="quiet">
          {words.value.shell.titles.puzzle} ·{' '}
          {puzzle.isGuided ? w.example : w.position(numberedPuzzles.indexOf(puzzle) + 1, numberedPuzzles.length)}
        </p>
        <h1>{title}</h1>
      </header>
      {isFirst && !isWon && <p>{first}</p>}
      <p>
        <strong>{w.rule}</strong> {rule}
      </p>
      <p>
        <strong>{w.missing}</strong> {missing}
      </p>
      {!isWon && !isFirst && (
        <p>
          <strong>{w.start}</strong> {situation}
        </p>
      )}
      {!isWon && (
        <p>
          <strong>{w.goal}</strong> {goal}
        </p>
      )}
      {!isWon && example && puzzle.stage === 'log-replication' && !puzzle.isGuided && (
        <p>
          <a href={addressOf(example)}>{w.logExample}</a>
        </p>
      )}
    </>
  );
};

const Help: FunctionComponent<{ puzzle: Puzzle; hasHints: boolean }> = ({ puzzle, hasHints }) => {
  const w = words.value.puzzle;
  return (
    <div class="puzzle-help">
      <details>
        <summary>{w.howToPlay}</summary>
        {introduction(language.value).map((paragraph) => (
          <p key={paragraph}>{paragraph}</p>
        ))}
      </details>
      {hasHints &&
        puzzleTexts(puzzle.id, language.value).hints.map((hint, i) => (
          <details key={i} class="puzzle-hint">
            <summary>{w.hint(i + 1)}</summary>
            <p>{hint}</p>
          </details>
        ))}
    </div>
  );
};

interface GamePictureProps {
  puzzle: Puzzle;
  game: Game;
  hasClient: boolean;
}

/** The picture of a puzzle's cluster, with the messages and the changes of the last move. */
const GamePicture: FunctionComponent<GamePictureProps> = ({ puzzle, game, hasClient }) => {
  const facts = ['votedFor', ...(game.setup.changesMembers ? ['voters'] : [])];
  const film = makeFilm(game.trace, { starts: game.starts.slice(puzzle.start.length), facts });
  return <FilmPicture {...{ film, hasClient }} beat={film.beats.length - 1} landed={Number.POSITIVE_INFINITY} />;
};
