/**
 * Two examples of tests for your own code: one member that a script controls, and a small cluster.
 * Change them and add more.
 */
import { type Gossip, gossipNode } from '@weekend/gossip';
import { NotWritten } from '@weekend/protocol';
import { simulate } from '@weekend/simulator';
import { expect, test } from 'vitest';
import { gossip } from './gossip.ts';

console.info('Examples give no points. The graded tests are in graded.test.ts.');

const node = gossipNode(gossip);

example('a member acknowledges a ping', () => {
  // With `by hand`, a message arrives only when this script delivers it.
  const sim = simulate<Gossip>({ seed: 1, nodes: { n1: node, n2: node }, network: 'by hand' });

  sim.deliver(sim.inject('n2', 'n1', { kind: 'ping', sequence: 7 }));

  if (sim.failure) throw sim.failure.error;
  expect(sim.packets.at(-1)).toMatchObject({ from: 'n1', to: 'n2', message: { kind: 'ack', sequence: 7 } });
});

example('five members notice that one has crashed', () => {
  const sim = simulate<Gossip>({ seed: 1, nodes: { n1: node, n2: node, n3: node, n4: node, n5: node } });
  sim.run({ until: 5_000 });
  sim.crash('n3');
  sim.run({ until: 60_000 });

  if (sim.failure) throw sim.failure.error;
  expect(sim.state('n1')?.members.n3?.status).toBe('dead');
});

/** Runs an example. If it needs a handler that is not written yet, the test is skipped and names this handler. */
function example(name: string, body: () => void): void {
  test(name, ({ skip }) => {
    try {
      body();
    } catch (error) {
      if (!(error instanceof NotWritten)) throw error;
      console.warn(`Skipped, because a function is ${error.message}`);
      skip(error.message);
    }
  });
}
