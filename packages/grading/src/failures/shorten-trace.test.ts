import { expect, test } from 'vitest';
import { commonEvent } from '../texts/events.ts';
import { collapseRounds, shortenTrace } from './shorten-trace.ts';

const numbered = <T>(count: number, event: (i: number) => T): T[] => Array.from({ length: count }, (_, i) => event(i));

/** Returns events with different texts. */
const different = (count: number): string[] => numbered(count, (i) => `event ${String.fromCharCode(97 + i)}`);

test('a story that is cut keeps the named event, wherever it is', () => {
  const story = Array.from({ length: 40 }, (_, i) => 'x'.repeat(i + 1));
  for (const named of story) {
    const short = shortenTrace(story, 19, named);
    expect(short).toContain(named);
    expect(short.length).toBeLessThanOrEqual(19);
    const counts = short.map((line) => Number(/\d+/.exec(line)?.[0] ?? 1));
    expect(counts.reduce((sum, count) => sum + count)).toBe(40);
  }
});

test('a short trace is unchanged, including equal lines', () => {
  const story = numbered(19, (i) => `${i} ms: somebody reads ${i}`);
  expect(shortenTrace(story, 19)).toEqual(story);
});

test('in a longer one, events that repeat with other numbers are shown the first and the last time', () => {
  const story = ['begins', ...numbered(12, (i) => [`save ${i} is called`, `save ${i} settles`]).flat(), 'ends'];
  expect(shortenTrace(story, 19)).toEqual([
    'begins',
    'save 0 is called',
    'save 0 settles',
    commonEvent('more-rounds', { count: 10 }),
    'save 11 is called',
    'save 11 settles',
    'ends',
  ]);
});

test.each([20, 21, 26])(
  'without repetitions, the middle of %i events is left out, and more of the end than of the start is kept',
  (count) => {
    const story = different(count);
    expect(shortenTrace(story, 19)).toEqual([
      ...story.slice(0, 6),
      commonEvent('more-events', { count: count - 18 }),
      ...story.slice(count - 12),
    ]);
  },
);

test('lines of the same kind count as a repetition, even if their texts differ', () => {
  const lines = ['a', 'b', 'c', 'd', 'e'].map((text) => ({ text, kind: 'save' }));
  expect(collapseRounds([...lines, { text: 'the power fails', kind: 'cut' }])).toEqual([
    'a',
    commonEvent('more-lines', { count: 3 }),
    'e',
    'the power fails',
  ]);
});
