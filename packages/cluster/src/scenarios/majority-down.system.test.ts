/** Tests the checks without a majority against a fake node. A wrong file would have to act at the right moment. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { neverAborted } from '@weekend/system/wait-until';
import { expect, onTestFinished, test } from 'vitest';
import { watchLeaderless } from './majority-down.ts';
import type { ScenarioContext } from './scenario-context.ts';

/** Watches a node whose counters grow by these numbers with each status request. */
async function watch({ commits = 0, replies = 0 }): Promise<number> {
  const state = { role: 'candidate', term: 9, leader: null, commitIndex: 5 };
  const counts = { acknowledged: 100 };
  const node = createServer((_, response) => {
    response.end(JSON.stringify({ id: 'n1', state, peers: {}, counters: { refused: {} } }));
    state.commitIndex += commits;
    counts.acknowledged += replies;
  });
  onTestFinished(() => void node.close());
  await once(node.listen(0, '127.0.0.1'), 'listening');
  const nodes = [{ id: 'n1', http: (node.address() as AddressInfo).port }, { id: 'n2' }, { id: 'n3' }];
  const cluster = { config: { nodes, lineup: {}, timeoutFactor: 0.01 }, lives: async () => ({ n1: 'running' }) };
  const context = { cluster, clients: { counts }, signal: neverAborted, printLine() {} };
  return watchLeaderless(context as unknown as ScenarioContext, ['n2', 'n3'], 1);
}

test('a candidate that only starts elections passes', async () => {
  expect(await watch({})).toBe(9);
});

test('a commit fails', async () => {
  await expect(watch({ commits: 1 })).rejects.toThrow('Expected the commit index of n1 to stay');
});

test('an acknowledged request fails', async () => {
  await expect(watch({ replies: 1 })).rejects.toThrow('Expected no acknowledged request');
});
