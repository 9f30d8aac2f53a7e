/**
 * Two examples of tests for your own code: one node that a script controls, and a small cluster.
 * Change them and add more.
 */
import { NotWritten, type Protocol } from '@weekend/protocol';
import { emptyKeyValueStore, heartbeatOnlyReplication, type Raft, raftNode } from '@weekend/raft';
import { simulate } from '@weekend/simulator';
import { expect, test } from 'vitest';
import { election } from './election.ts';

console.info('Examples give no points. The graded tests are in graded.test.ts.');

/** A node with your stage. The other stages are placeholders: a leader only sends heartbeats. */
const node: Protocol<Raft> = raftNode({
  election,
  replication: heartbeatOnlyReplication,
  keyValue: emptyKeyValueStore,
});

example('a node requests votes when its election timer fires', () => {
  // With `by hand`, messages arrive and timers fire only when this script says so.
  const sim = simulate<Raft>({ seed: 1, nodes: { n1: node, n2: node, n3: node }, network: 'by hand' });

  sim.fire('n1', 'election');
  // With the optional Pre-Vote, the node first asks whether it could win.
  for (const kind of ['PreVote', 'PreVoteReply'])
    for (const packet of sim.packets.filter(({ message }) => message.kind === kind)) sim.deliver(packet);

  if (sim.failure) throw sim.failure.error;
  const currentTerm = sim.state('n1')?.currentTerm;
  expect(currentTerm).toBeGreaterThan(0);
  expect(sim.state('n1')).toMatchObject({ votedFor: 'n1', role: { kind: 'candidate' } });
  expect(sim.disk('n1')).toMatchObject({ currentTerm, votedFor: 'n1' });
  expect(sim.packets.map(({ to, message }) => [message.kind, to])).toEqual([
    ['RequestVote', 'n2'],
    ['RequestVote', 'n3'],
  ]);
});

example('three nodes elect a leader, and a new one when it crashes', () => {
  const nodes = { n1: node, n2: node, n3: node };
  const sim = simulate<Raft>({ seed: 1, nodes });
  const leaders = () => sim.nodes.filter((name) => sim.state(name)?.role.kind === 'leader');

  sim.run({ until: 3000 });

  if (sim.failure) throw sim.failure.error;
  const [first] = leaders();
  expect(leaders()).toHaveLength(1);

  sim.crash(first as string);
  sim.run({ until: 6000 });

  expect(leaders()).toHaveLength(1);
  expect(leaders()).not.toContain(first);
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
