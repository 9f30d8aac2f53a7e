/** Two examples of tests for your own code: replicas that a script controls, and a history. Change them and add more. */
import { type Eventual, eventualNode } from '@weekend/consistency';
import { NotWritten } from '@weekend/protocol';
import { simulate } from '@weekend/simulator';
import { expect, test } from 'vitest';
import { consistency } from './consistency.ts';

console.info('Examples give no points. The graded tests are in graded.test.ts.');

example('two replicas have the same data after gossip', () => {
  const node = eventualNode(consistency);
  const sim = simulate<Eventual>({ seed: 1, nodes: { n1: node, n2: node } });

  sim.inject('a client', 'n1', { kind: 'Put', id: 1, key: 'x', value: 'red' });
  sim.run({ until: 1000 });

  if (sim.failure) throw sim.failure.error;
  expect(sim.state('n1')?.entries.x?.value).toBe('red');
  expect(sim.state('n2')?.entries).toEqual(sim.state('n1')?.entries);
});

example('a stale read is not linearizable', () => {
  const stale = consistency.isLinearizable([
    {
      process: 'Anna',
      input: { kind: 'write', value: 'red' },
      call: 0,
      completion: { kind: 'ok', at: 1, output: null },
    },
    { process: 'Bob', input: { kind: 'read' }, call: 2, completion: { kind: 'ok', at: 3, output: null } },
  ]);

  expect(stale).toBe(false);
});

/** Runs an example. If it needs a function that is not written yet, the test is skipped and names this function. */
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
