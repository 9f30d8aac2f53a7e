import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { findStage } from '@weekend/grading/stages';
import { Random } from '@weekend/simulator';
import { describe, expect, test } from 'vitest';
import { references, solutionUrl } from '../../testing/solutions.ts';
import { Game, replay } from '../game/game.ts';
import { raftStages } from '../game/stages.ts';
import { choices, describeHarm, formatMoves, playPuzzle, puzzles, puzzleTexts, readAddress } from './index.ts';
import { setupOf } from './play.ts';

const languages = ['en', 'ja'] as const;

describe.each(puzzles)('$id', (puzzle) => {
  const { goal: _, ...anyHarm } = setupOf(puzzle);

  test('the player can choose each move of the solution, and only the last one wins', () => {
    expect(readAddress(puzzle, references, formatMoves(puzzle.solution))).toEqual(puzzle.solution);
    expect(playPuzzle(puzzle, references, puzzle.solution.slice(0, -1)).isOver).toBe(false);
    const game = playPuzzle(puzzle, references, puzzle.solution);
    expect(puzzle.goal).toContain(game.harm?.kind);
    expect(game.deciding).toBeGreaterThanOrEqual(Number(game.starts.at(-1)));
    expect(choices(game, puzzle)).toEqual([]);
    for (const language of languages)
      expect(game.harm && describeHarm(game.harm, language)).not.toMatch(/undefined|\{\w+\}/);
  });

  test('the reference survives the same moves, and then serves its client', () => {
    expect(playPuzzle(puzzle, references, puzzle.solution, { hasRule: true }).isOver).toBe(false);
    const game = replay(references, anyHarm, [...puzzle.start, ...puzzle.solution]);
    // With the rule, only the removal of n4 takes effect. A removed node receives no more writes.
    expect(game.play({ do: 'calm', down: game.nodes.filter((node) => node === 'n4') })).toBe(true);
    expect(game.harm).toBeUndefined();
  });

  test('random players never harm the reference, and never stop the puzzle without winning', () => {
    for (let seed = 0; seed < 30; seed++) {
      const random = new Random(seed, 'player');
      const [correct, broken] = [
        new Game(references, anyHarm),
        new Game(puzzle.removeRule(references), setupOf(puzzle)),
      ];
      for (const game of [correct, broken]) {
        for (const move of puzzle.start) game.play(move);
        for (let i = 0; i < 20 && !game.isOver; i++) expect(game.play(random.pick(choices(game, puzzle)))).toBe(true);
      }
      expect(correct.isOver).toBe(false);
      expect(broken.isOver).toBe(broken.harm !== undefined);
    }
  });

  test('belongs to a milestone', () => {
    expect(findStage(puzzle.stage)?.milestones.map(({ id }) => id)).toContain(puzzle.milestone);
  });
});

test('an address ends before the first move that the puzzle does not offer', () => {
  const [oneVote] = puzzles;
  for (const text of ['t1-restart1-t2', 't1-t7-t2', 't1-c21', 't1-calm', 't1-<b>'])
    expect(formatMoves(readAddress(oneVote, references, text))).toBe('t1');
});

test.each(languages)('only a guided example has captions, one for each move (%s)', (language) => {
  for (const { id, isGuided, solution } of puzzles)
    expect(puzzleTexts(id, language).guide?.length).toBe(isGuided && solution.length);
});

test('the nodes of the puzzles contain no statement of a reference solution', () => {
  const statements = (url: URL) =>
    readFileSync(url, 'utf8')
      .split('\n')
      .map((line) => line.trim())
      .filter((line) => line.length > 30 && line.endsWith(';') && !line.startsWith('import'));
  const solved = [...raftStages, 'membership' as const].flatMap((stage) => statements(solutionUrl(stage)));
  expect(statements(new URL('missing-rules.ts', import.meta.url)).filter((line) => solved.includes(line))).toEqual([]);
});

// `vitest -u` writes the list of puzzles again.
test.each(languages)('the book lists the puzzles (%s)', async (language) => {
  const path = fileURLToPath(new URL(`../../../../docs/book/${language}/break-raft.md`, import.meta.url));
  const page = readFileSync(path, 'utf8');
  const [introduction] = page.split('\n## ');
  const navigation = page.slice(page.indexOf('\n<!-- next:'));
  const sections = puzzles.map(({ id }) => {
    const { title, rule, missing, goal } = puzzleTexts(id, language);
    const labels = {
      en: ['In correct Raft: ', 'In this puzzle: ', 'Your goal: '],
      ja: ['正しい Raft：', 'このパズル：', '目標：'],
    };
    const items = [rule, missing, goal].map((text, i) => `- ${labels[language][i]}${text}\n`);
    return `\n## ${id}\n\n**${title}**\n\n${items.join('')}`;
  });
  await expect(introduction + sections.join('') + navigation).toMatchFileSnapshot(path);
});
