/** An example of a test for your own code. Change it and add more. */
import { NotWritten } from '@weekend/protocol';
import { simulate } from '@weekend/simulator';
import { expect, test } from 'vitest';
import { ownRaft } from './own-raft.ts';

console.info('Examples give no points. The graded tests are in graded.test.ts.');

test('three nodes elect one leader', ({ skip }) => {
  const sim = simulate({ seed: 1, nodes: { n1: ownRaft, n2: ownRaft, n3: ownRaft } });
  sim.run({ until: 5_000 });
  if (sim.failure?.error instanceof NotWritten) skip(sim.failure.error.message);
  if (sim.failure) throw sim.failure.error;
  expect(sim.nodes.filter((node) => ownRaft.inspect(sim.state(node) as never).isLeader)).toHaveLength(1);
});
