import { readFileSync } from 'node:fs';
import { stripTypeScriptTypes } from 'node:module';
import * as raft from '@weekend/raft';
import { expect, test } from 'vitest';
import { references, solutionUrl } from '../../testing/solutions.ts';
import { replay } from '../game/game.ts';
import { breaksSafety } from '../game/harm.ts';
import { parseMoves } from '../game/moves.ts';
import { makeCards, tellCard } from './cards.ts';
import { applyChange, limitLoops, listChanges } from './changes.ts';

const source = readFileSync(solutionUrl('election'), 'utf8');

async function load(javaScript: string): Promise<object> {
  const body = javaScript
    .replace(/import\s*(\{[^}]*\})\s*from '@weekend\/raft'/, 'const $1 = raft')
    .replace('export ', '');
  return new Function('raft', `${body}\nreturn election;`)(raft);
}

const cardsOf = (seed: number) =>
  makeCards({ stage: 'election', source, javaScript: stripTypeScriptTypes(source), load, references, seed, count: 2 });

test('each card changes another line, and only the changed file does harm in its run', async () => {
  const cards = await cardsOf(1);
  expect(new Set(cards.map(({ line }) => line)).size).toBe(2);
  for (const card of cards) {
    const lines = source.split('\n');
    expect(lines[card.line - 1]?.trim()).toBe(card.before);
    const changed = await load(stripTypeScriptTypes(lines.with(card.line - 1, card.after).join('\n')));
    const play = (election: object) =>
      replay({ ...references, election } as raft.Stages, card.run.setup, parseMoves(card.run.moves));
    expect(play(changed).harm).toEqual(card.run.harm);
    expect(breaksSafety(card.run.harm)).toBe(true);
    expect(play(references.election).isOver).toBe(false);
    const { options, answer } = tellCard(card, 'ja');
    expect(options.map(({ title }) => title)).toContain(answer);
  }
  expect(await cardsOf(1)).toEqual(cards);
  expect(await cardsOf(2)).not.toEqual(cards);
});

test('the changes keep parentheses and types intact', () => {
  const text = 'function f(a: number, b: boolean) { return (a > 1 || b) && !b; }';
  const changed = listChanges(stripTypeScriptTypes(text)).map((change) => applyChange(text, change));
  expect(changed).toContain('function f(a: number, b: boolean) { return !b; }');
  expect(changed).toContain('function f(a: number, b: boolean) { return (a >= 1 || b) && !b; }');
  for (const each of changed) expect(() => stripTypeScriptTypes(each)).not.toThrow();
});

test.each(['while (true);', 'for (;;) for (const a of [1]) {}', 'do {} while (true)'])(
  '%s ends with an error',
  (loop) => {
    expect(new Function(`${limitLoops(`function run() { ${loop} }`)} run();`)).toThrow('endless loop');
  },
);
