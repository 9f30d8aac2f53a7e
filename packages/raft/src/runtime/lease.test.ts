import { expect, test } from 'vitest';
import { acknowledgement, heartbeat, testNode, voteRequest } from '../../testing/test-node.ts';
import { leaseRules } from './lease.ts';

const confirmation = { kind: 'ConfirmLeader', term: 2, round: 1 };

/** Returns a node of term 2, `elapsed` ms after it has received `message`. */
function after(message: object, elapsed: number) {
  const node = testNode(leaseRules);
  node.world.now = 1_000;
  expect(node.run('receive', 'n2', message)).toEqual([['receive', 'n2', message]]);
  node.world.now += elapsed;
  return node;
}

test.each([heartbeat(), heartbeat({ term: 3 }), confirmation, { kind: 'InstallSnapshot', term: 2 }])(
  'after $kind of term $term, a node neither votes nor counts votes for 150 ms',
  (message) => {
    for (const kind of ['RequestVote', 'RequestVoteReply', 'PreVoteReply']) {
      const counts = [149, 150].map(
        (elapsed) => after(message, elapsed).run('receive', 'n3', { kind, term: 3 }).length,
      );
      expect(counts).toEqual([0, 1]);
    }
    expect(after(message, 1).run('receive', 'n3', acknowledgement)).toHaveLength(1);
  },
);

test.each([heartbeat({ term: 1 }), acknowledgement])('$kind of term $term blocks no vote', (message) => {
  expect(after(message, 0).run('receive', 'n3', voteRequest)).toHaveLength(1);
});

test('the election timer waits for the end of the lease, and then for a random time', () => {
  expect(after(confirmation, 149).run('fire', 'election')).toEqual([['timer', 'election', 1, 151]]);
  expect(after(confirmation, 150).run('fire', 'election')).toEqual([['fire', 'election']]);
  expect(after(confirmation, 0).run('fire', 'confirm')).toEqual([['fire', 'confirm']]);
});

test('within a heartbeat interval after a heartbeat, the stage handles its election timer', () => {
  const effects = [49, 50].map((elapsed) => {
    const node = after(heartbeat(), elapsed);
    node.state.lastContact = 1_000;
    return node.run('fire', 'election');
  });
  expect(effects).toEqual([[['fire', 'election']], [['timer', 'election', 100, 250]]]);
});

test.each([
  [0, 1],
  [1, 0],
])('a node that starts in term %d handles %d vote requests at once', (currentTerm, count) => {
  const { run } = testNode(leaseRules, { currentTerm });
  expect(run('start')).toEqual([['start']]);
  expect(run('receive', 'n3', voteRequest)).toHaveLength(count);
});

test('a restarted node that has had no heartbeat waits for the end of the lease, also just after time 0', () => {
  const node = testNode(leaseRules, { currentTerm: 1 });
  node.world.now = 0;
  node.run('start');
  expect(node.run('fire', 'election')).toEqual([['timer', 'election', 150, 300]]);
});

test('a node does not confirm a round of an earlier term', () => {
  expect(testNode(leaseRules).run('receive', 'n2', { ...confirmation, term: 1 })).toEqual([]);
});
