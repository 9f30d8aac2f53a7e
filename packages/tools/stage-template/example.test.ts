/** An example of a test for your own code. Change it and add more. */
import { NotWritten } from '@weekend/protocol';
import { simulate } from '@weekend/simulator';
import { expect, test } from 'vitest';
import { myStage } from './solution.ts';

console.info('Examples give no points. The graded tests are in graded.test.ts.');

test('two nodes reach each other', ({ skip }) => {
  const sim = simulate({ seed: 1, nodes: { n1: myStage, n2: myStage } });

  sim.run({ until: 50 });

  if (sim.failure?.error instanceof NotWritten) skip(sim.failure.error.message);
  if (sim.failure) throw sim.failure.error;
  expect(sim.state('n1')?.waitingFor).toEqual([]);
});
