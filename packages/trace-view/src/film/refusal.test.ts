import { expect, test } from 'vitest';
import { captionOf } from './captions.ts';
import type { FilmMessage, FilmNode, Frame } from './film.ts';
import { formatCaption } from './words.ts';

const node = (name: string, term: number, votedFor: string, logTerms: number[] = []): FilmNode => ({
  name,
  role: 'follower',
  term,
  facts: { votedFor },
  log: logTerms.map((each, i) => ({ index: i + 1, term: each, text: '', kind: 'stored' })),
});

const candidate: FilmNode = { ...node('n3', 3, 'n3'), role: 'candidate' };
const request: FilmMessage = { from: 'n2', to: 'n3', label: ['vote'], term: 3, isReply: false, fate: 'arrives' };
const reply: FilmMessage = { from: 'n3', to: 'n2', label: ['no'], isReply: true, fate: 'arrives' };

test.for([
  [node('n3', 4, '', [1]), node('n3', 4, '', [1]), 'It is already in the higher term 4.'],
  [node('n3', 3, '', [2]), node('n3', 3, '', [2]), 'Its log is more up to date than the log of n2.'],
  [node('n3', 3, '', [1, 1, 1]), node('n3', 3, '', [1, 1, 1]), 'Its log is more up to date than the log of n2.'],
  [node('n3', 2, 'n1'), node('n3', 3, 'n1'), 'Its votedFor is still n1, from an older term.'],
  [node('n3', 3, 'n1'), node('n3', 3, 'n1'), 'Its votedFor is already n1.'],
  [candidate, candidate, 'It has already voted for itself in term 3.'],
  [node('n3', 2, 'n1'), node('n3', 3, ''), undefined],
  [node('n3', 3, 'n2'), node('n3', 3, 'n2'), undefined],
  [node('n3', 3, '', [1, 1]), node('n3', 3, '', [1, 1]), undefined],
] as const)('a refusal has a reason only if the frames show one: case %#', ([before, after, reason]) => {
  const frame = (voter: FilmNode, ...messages: FilmMessage[]): Frame => ({
    nodes: [node('n2', 3, 'n2', [1, 1]), voter],
    messages,
    cut: [],
  });
  const caption = captionOf({ frames: [frame(after, request), frame(after, reply)], hasReplied: true }, frame(before));
  const [refusal, next] = caption.map((sentence) => formatCaption([sentence], 'en'));
  expect(refusal).toBe('n3 refuses to vote for n2.');
  expect(next?.match(/^Its? .*/)?.[0]).toBe(reason);
});
