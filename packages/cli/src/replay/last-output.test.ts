/** Tests which part of the printed text a short report keeps. */
import { format } from 'node:util';
import { bootedState } from '@weekend/raft';
import { displayWidth } from '@weekend/system/terminal/text';
import { maxOutputLength } from '@weekend/workshop/grade';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { fitLastOutput, splitCalls } from './last-output.ts';

const indexes = { n2: 1, n3: 1, n4: 1, n5: 1 };
const roles = [
  { kind: 'follower', leader: null },
  { kind: 'leader', nextIndex: indexes, matchIndex: indexes },
];

test('a printed state keeps its label, term, vote and role, with a log of any length', async () => {
  const property = fc.property(
    fc.nat(30),
    fc.constantFrom(...roles),
    fc.integer({ min: 3, max: 60 }),
    (length, role, rows) => {
      const log = Array.from({ length }, () => ({ term: 1, command: { kind: 'noop' } }));
      const state = { ...bootedState('n1', Object.keys(indexes), { currentTerm: 7, votedFor: 'n3' }), log, role };
      const calls = splitCalls(`${format('mine', state)}\n`.repeat(5));
      const { lines } = fitLastOutput(calls, '    ', rows);
      expect(calls).toHaveLength(5);
      expect(lines.join('').replaceAll(/[\s│]+/g, ' ')).toMatch(
        new RegExp(`^ mine .*currentTerm: 7, votedFor: 'n3'.*role: \\{ kind: '${role.kind}'`),
      );
      expect(lines.length).toBeLessThanOrEqual(rows);
      if (rows < 10) expect(Math.max(...lines.map(displayWidth))).toBeLessThanOrEqual(80);
    },
  );
  await fc.assert(property, { seed: 1 });
});

test('short calls stay as they are, and the earlier lines are counted', () => {
  const calls = [{ text: 'a\nb', heading: 'first' }, { text: 'c\n  d', heading: 'second' }, { text: 'e' }];
  expect(fitLastOutput(calls, '', 5)).toEqual({ lines: ['second', '│ c', '│   d', '│ e'], omitted: 3 });
  expect(fitLastOutput(calls, '', 7).omitted).toBe(0);
});

test('a call that the limit of the output has cut is left out', () => {
  const printed = 'mine 1\n'.repeat(maxOutputLength).slice(0, maxOutputLength);
  expect(splitCalls(printed).at(-1)).toEqual({ text: 'mine 1' });
});
