/** "Break Raft": the puzzles, their game and their texts. */
import type { Language } from '@weekend/grading/texts';
import { puzzleTextsEn } from '../texts/puzzles.en.ts';
import { puzzleTextsJa } from '../texts/puzzles.ja.ts';
import type { PuzzleId } from './puzzles.ts';

export type { Game } from '../game/game.ts';
export { describeHarm, type Harm, type HarmKind, harmTitle } from '../game/harm.ts';
export { formatMoves, type Move, parseMoves } from '../game/moves.ts';
export { choices, playPuzzle, readAddress, setupOf } from './play.ts';
export { findPuzzle, numberedPuzzles, type Puzzle, type PuzzleId, puzzles } from './puzzles.ts';

const catalogues = { en: puzzleTextsEn, ja: puzzleTextsJa };

export const puzzleTexts = (id: PuzzleId, language: Language): (typeof puzzleTextsEn.puzzles)[PuzzleId] =>
  catalogues[language].puzzles[id];

/** Returns the paragraphs that a player needs before the first puzzle. */
export const introduction = (language: Language): readonly string[] => catalogues[language].introduction;
