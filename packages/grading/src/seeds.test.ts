/** Tests a random run whose check reads the state of a node that has crashed. */
import { notWritten, type Protocol, type Shape } from '@weekend/protocol';
import { expect, test } from 'vitest';
import { formatAnyProtocol } from './failures/format-events.ts';
import { runMilestoneSafely } from './run-milestone.ts';
import { trySeeds } from './seeds.ts';
import type { Milestone } from './suite.ts';

const milestone: Milestone<Protocol<Shape>> = {
  id: 'votes',
  title: 'Votes',
  points: 100,
  rule: '',
  hint: '',
  run: (stage, randomOptions) =>
    trySeeds(randomOptions, (seed, simulate) => {
      const sim = simulate({ seed, nodes: { n1: stage } });
      return { sim, act: () => (sim.state('n1') as { votes: string[] }).votes.length, story: formatAnyProtocol };
    }),
};

test.each([
  ['an unwritten function', () => notWritten('start'), 'not-written'],
  ['an error of the student', () => JSON.parse('{'), 'threw'],
  ['an error of the test alone', () => ({}), 'not-tested'],
  ['a correct function', () => ({ votes: [] }), 'passed'],
])('reports %s', async (_, start, kind) => {
  const stage = { start, onMessage: () => undefined, onTimer: () => undefined };
  expect(await runMilestoneSafely(milestone, stage, { seed: 1, seeds: 1 })).toMatchObject({ kind });
});
