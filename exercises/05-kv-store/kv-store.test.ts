/** Two examples of tests for your own code: one node, and the effects of its handlers. Change them and add more. */
import { NotWritten, Turn } from '@weekend/protocol';
import { bootedState, type Command, type Raft, type Request } from '@weekend/raft';
import { expect, test } from 'vitest';
import { kvStore } from './kv-store.ts';

console.info('Examples give no points. The graded tests are in graded.test.ts.');

const put = (key: string, value: string): Request => ({
  kind: 'Request',
  id: { session: 's1', seq: 1 },
  ask: { kind: 'put', key, value, flags: 0 },
});

const staleGet = (key: string): Request => ({
  kind: 'Request',
  id: { session: null, seq: 1 },
  ask: { kind: 'get', key, mode: 'stale' },
});

example('a follower answers a stale read with a value that it has applied', () => {
  const state = bootedState('n1', ['n2', 'n3'], {});
  const world = new Turn<Raft>(1000, () => 0);
  const command: Command = {
    kind: 'write',
    id: { session: null, seq: 1 },
    write: { kind: 'put', key: 'x', value: 'a', flags: 0 },
  };

  kvStore.apply(state, { term: 1, command }, 1, world);
  kvStore.onRequest(state, 'c1', staleGet('x'), world, () => null);

  expect(world.sends).toHaveLength(1);
  expect(world.sends[0]).toMatchObject({
    to: 'c1',
    message: { answer: { kind: 'read', pairs: [{ key: 'x', value: 'a', createIndex: 1, modifyIndex: 1 }] } },
  });
});

example('a leader proposes a write, and replies when it is applied', () => {
  const state = bootedState('n1', ['n2', 'n3'], { currentTerm: 1 });
  state.role = { kind: 'leader', nextIndex: {}, matchIndex: {} };
  const world = new Turn<Raft>(1000, () => 0);
  const proposed: Command[] = [];

  // In this test, the array `proposed` is the log, so `push` returns the index of the new entry, like `propose`.
  kvStore.onRequest(state, 'c1', put('x', 'a'), world, (command) => proposed.push(command));

  expect(proposed).toHaveLength(1);
  expect(world.sends).toEqual([]);

  kvStore.apply(state, { term: 1, command: proposed[0] as Command }, 1, world);

  expect(world.sends).toMatchObject([
    {
      to: 'c1',
      message: { kind: 'Reply', id: { session: 's1', seq: 1 }, answer: { kind: 'written', done: true, index: 1 } },
    },
  ]);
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
