import { readFileSync } from 'node:fs';
import { stripTypeScriptTypes } from 'node:module';
import * as raft from '@weekend/raft';
import { expect, test } from 'vitest';
import { references, solutionUrl } from '../../testing/solutions.ts';
import { replay } from '../game/game.ts';
import { breaksSafety } from '../game/harm.ts';
import { type Move, parseMoves } from '../game/moves.ts';
import { type StoredRun, storedRuns } from '../search/stored-runs.ts';
import { makeCards, tellCard } from './cards.ts';
import { applyChange, limitLoops, listChanges } from './changes.ts';
import { findDecidingMove } from './deciding-move.ts';

const source = readFileSync(solutionUrl('election'), 'utf8');

async function load(javaScript: string): Promise<object> {
  const body = javaScript
    .replace(/import\s*(\{[^}]*\})\s*from '@weekend\/raft'/, 'const $1 = raft')
    .replace('export ', '');
  return new Function('raft', `${body}\nreturn election;`)(raft);
}

const cardsOf = (seed: number, count = 2) =>
  makeCards({ stage: 'election', source, javaScript: stripTypeScriptTypes(source), load, references, seed, count });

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
    expect(card.harms).toContain(card.run.harm.kind);
    expect(card.context[0]?.text).toMatch(/^(function | {2})\w+\(/);
    expect(card.context).toContainEqual({ line: card.line, text: lines[card.line - 1] });
    expect(breaksSafety(card.run.harm)).toBe(true);
    expect(play(references.election).isOver).toBe(false);
    const { options, answer, story } = tellCard(card, 'ja');
    expect(story.flatMap(({ isDecision }, i) => (isDecision ? i : []))).toEqual([card.decidingMove]);
    expect(options.map(({ title }) => title)).toContain(answer);
  }
  expect(await cardsOf(1)).toEqual(cards);
  expect(await cardsOf(2)).not.toEqual(cards);
});

test('no two cards of stage 03 have the same run, and none has a read', async () => {
  const runs = (await cardsOf(1, 12)).map(({ run }) => run.moves);
  expect(runs.length).toBeGreaterThan(5);
  expect(runs).toEqual([...new Set(runs)]);
  expect(runs.join()).not.toMatch(/get|list/);
});

test('a card lists each harm that its run shows', async () => {
  // The only change to this text is `true` for `false`. The node then votes for any log.
  const body = 'onRequestVote(state, from, message, world) {\nreference.onRequestVote(state, from, { ...message,\n';
  const text = `export const stage = { ${body}...(false ? { lastLogTerm: Infinity } : {}) }, world); } };`;
  const loadText = async (javaScript: string): Promise<object> => ({
    ...references.election,
    ...new Function('reference', `${javaScript.replace('export ', '')}\nreturn stage;`)(references.election),
  });
  const request = { source: text, javaScript: text, load: loadText, references, seed: 1, count: 1 };
  const [card] = await makeCards({ stage: 'election', ...request });
  expect(card?.harms).toEqual(['lost-write', 'different-data']);
});

test('only numbers get another comparison, and a returned value is never removed', () => {
  const text = 'function f(pair, term) { g(pair !== undefined, term === 1); return pair; }';
  expect(listChanges(text).map((change) => applyChange(text, change).slice(25, -2))).toEqual([
    'g(pair !== undefined, term >= 1); return pair;',
    'g(pair !== undefined, term <= 1); return pair;',
    ' return pair;',
  ]);
});

test('the second vote of a node is the deciding move, although the second leader wins later', () => {
  const onRequestVote: raft.Election['onRequestVote'] = (state, ...rest) => {
    if (state.role.kind === 'follower') state.votedFor = null;
    return references.election.onRequestVote(state, ...rest);
  };
  const changed = { ...references, election: { ...references.election, onRequestVote } };
  const call = (node: string, to: string): Move => ({ do: 'call', node, to });
  const timeouts = ['n1', 'n2'].map((node): Move => ({ do: 'timeout', node }));
  const moves = [...timeouts, call('n1', 'n3'), call('n2', 'n3'), call('n1', 'n4'), call('n2', 'n5')];
  const setup = { size: 5, seed: 1 };
  expect(replay(changed, setup, moves).harm?.kind).toBe('two-leaders');
  expect(findDecidingMove('election', changed, references, { setup, moves })).toBe(3);
});

test('in Figure 8, the first commit of an old entry is the deciding move', () => {
  const run = storedRuns.find(({ id }) => id === 'figure-8') as StoredRun;
  const changed = run.removeRule(references);
  const move = findDecidingMove('log-replication', changed, references, run);
  const hasCommitAfter = (count: number): boolean => {
    const game = replay(changed, run.setup, run.moves.slice(0, count));
    return game.nodes.some((node) => game.state(node)?.commitIndex);
  };
  expect([hasCommitAfter(move), hasCommitAfter(move + 1)]).toEqual([false, true]);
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
