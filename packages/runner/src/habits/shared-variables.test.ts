import { stripTypes } from '@weekend/workshop/parse-source';
import { expect, test } from 'vitest';
import { ParsedFile } from './parsed-file.ts';
import { findSharedVariables } from './shared-variables.ts';

function findNames(topLevel: string, handler: string): string[] {
  const source = `${topLevel}\nexport const election = { onVote(state, from) { ${handler} } };`;
  const found = findSharedVariables(new ParsedFile(source, stripTypes(source), []), 'election.ts');
  return found.map(({ start, end }) => source.slice(start, end));
}

test.each([
  ['let votes = 1;', 'votes++; votes = 1;'],
  ['\tvar limit = 3,\n votes: number', 'votes ??= limit;'],
  ['let votes;', '({ votes } = state);'],
  ['const votes = new Set<string>();', 'votes\n.add(from);'],
  ['const votes = { all: [] };', 'votes.all.push(from);'],
  ['const votes = {};', 'delete votes[from];'],
  ['const votes = {};', '(votes[state.me] ??= []).push(from);'],
  ['const votes = {};', 'Object.assign(votes, state);'],
  ['const votes = new Map();', 'votes.get(state.me)?.push(from);'],
  ['const votes = { n1: [] };', 'const own = votes[state.me]; own.push(from);'],
  ['const votes = []; function addTo(list) { list.push(1); }', 'addTo(votes);'],
  ['let votes = 0;', 'state.peers.forEach(() => votes++);'],
  ['let votes = 0; const count = () => votes++;', 'count();'],
  ['let votes = 0; function onReply() { votes++; } export default { onReply };', ''],
  ['let votes = 0; export const count = () => votes++;', ''],
  ['let votes = 0; function count() { votes++; } export { count };', ''],
  ["import { votes } from './votes.ts';", 'votes.count++;'],
  ['let votes = 0; export const other = { onReply: logged(() => votes++) };', ''],
])('%j is changed by %j', (topLevel, handler) => {
  expect(findNames(topLevel, handler)).toEqual(['votes']);
});

test.each([
  ['let limit = 3;', 'state.limit = limit; let own = limit; own++;'],
  ['const ranks = { alive: 0 };', 'state[ranks.alive] = ranks[from];'],
  ['const ranks = [2, 1];', '[...ranks].sort(); ranks.slice().push(1); Object.assign({}, ranks);'],
  ['const ranks = []; for (let i = 0; i < 3; i++) ranks.push(i);', 'return ranks[0];'],
  ["const ranks = {}; ['a'].forEach((name, i) => { ranks[name] = i; });", 'return ranks.a;'],
  ['const ranks = []; function fill(n) { ranks.push(n); if (n) fill(n - 1); } fill(3);', 'return ranks[0];'],
  ['const votes = [];', 'const votes = []; votes.push(from); state.votes.push(from);'],
  ['let votes = 0; function unused() { votes++; }', "/* votes++ */ return 'votes++';"],
  ['const votes = { add(state) { state.count++; } };', 'votes.add(state);'],
  ["import * as votes from './votes.ts';", 'votes.add(state);'],
  ["import { sorted } from '@weekend/raft';", 'const pair = sorted.find(state.pairs, from); pair.flags = 1;'],
])('%j is not changed by %j', (topLevel, handler) => {
  expect(findNames(topLevel, handler)).toEqual([]);
});
