/** Links all puzzles, and remembers which of them the player has won. */
import { formatMoves, type Move, numberedPuzzles, type Puzzle, puzzles, puzzleTexts } from '@weekend/lessons/puzzles';
import type { FunctionComponent } from 'preact';
import { useEffect } from 'preact/hooks';
import { language, words } from '../../messages/words.ts';
import { readPreference, savePreference } from '../../preferences.ts';

export const addressOf = ({ id }: Puzzle, moves: readonly Move[] = []): string =>
  `#/puzzle/${id}${moves.length > 0 ? `?moves=${formatMoves(moves)}` : ''}`;

const keyOf = ({ id }: Puzzle): string => `weekend-puzzle-${id}`;

export const PuzzleList: FunctionComponent<{ current: Puzzle; isWon: boolean }> = ({ current, isWon }) => {
  useEffect(() => {
    if (isWon) savePreference(keyOf(current), 'won');
  }, [current, isWon]);
  const w = words.value.puzzle;
  return (
    <nav class="puzzle-list" aria-label={w.all}>
      {puzzles.map((puzzle) => (
        <a key={puzzle.id} href={addressOf(puzzle)} aria-current={puzzle === current ? 'page' : undefined}>
          {!puzzle.isGuided && `${numberedPuzzles.indexOf(puzzle) + 1}. `}
          {puzzleTexts(puzzle.id, language.value).title}
          {(readPreference(keyOf(puzzle)) || (isWon && puzzle === current)) && (
            <span role="img" aria-label={w.solved}>
              {' ✔'}
            </span>
          )}
        </a>
      ))}
    </nav>
  );
};
