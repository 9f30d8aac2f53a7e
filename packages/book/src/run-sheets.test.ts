/** Plays the winning moves that the mentor's run sheets give for their puzzles. */
import { election } from '@solutions/03-election/election.ts';
import { logReplication } from '@solutions/04-log-replication/log-replication.ts';
import { kvStore } from '@solutions/05-kv-store/kv-store.ts';
import { findPuzzle, formatMoves, type Puzzle, playPuzzle, readAddress } from '@weekend/lessons/puzzles';
import { describe, expect, test } from 'vitest';
import { languages } from './languages.ts';
import { readPage, talkPages } from './pages.ts';

const references = { election, replication: logReplication, keyValue: kvStore };

describe.each(languages)('the run sheets in %s', { tags: ['house-rules'] }, (language) => {
  const sheets = readPage({ source: `mentor/${language}/01-timetable.md` });

  test('give moves that win each puzzle that they link', () => {
    const ids = sheets.match(/(?<=break-raft\.md#)[\w-]+/g) ?? [];
    expect(ids).toContain('figure-8');
    for (const id of ids) {
      const puzzle = findPuzzle(id) as Puzzle;
      const [, address = 'missing'] = sheets.match(new RegExp(`#/puzzle/${id}\\?moves=([\\w.-]+)`)) ?? [];
      const moves = readAddress(puzzle, references, address);
      expect(formatMoves(moves), id).toBe(address);
      expect(puzzle.goal, id).toContain(playPuzzle(puzzle, references, moves).harm?.kind);
    }
  });

  test('give each talk the title and the minutes of its first slide', () => {
    const links = sheets.matchAll(/\[([^\]]+)\]\((talks\/.+?)\) ?[(（](\d+) /g);
    const planned = [...links].map(([, title, file, minutes]) => [`mentor/${language}/${file}`, title, minutes]);
    const written = talkPages()
      .filter((talk) => talk.language === language)
      .map((talk) => [talk.source, talk.title.replace(/^\d+ · /, ''), /(\d+) (minutes|分)/.exec(readPage(talk))?.[1]]);
    expect(planned.sort()).toEqual(written.sort());
  });

  test('give the answer to each question for the room', () => {
    const rows = (sheets.match(/^\| \d+:\d\d .*/gm) ?? []).map((row) => row.split('|').map((cell) => cell.trim()));
    const asking = rows.filter(([, , , , question]) => question);
    expect(asking.length).toBeGreaterThan(0);
    expect(asking.filter(([, , , , , answer]) => !answer)).toEqual([]);
  });
});
