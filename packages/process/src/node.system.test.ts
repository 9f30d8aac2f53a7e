/** Tests one node from start to stop: what it restores, its error messages, and how it ends. */
import { createServer } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { anyPort, logStore, probe, startNode, startTwoNodes, temporaryFolder, until } from '../testing/test-nodes.ts';
import { formatHostPort } from './index.ts';
import { listen } from './network/listen.ts';

test('a node restores its saved data after a stop and after a crash', async () => {
  const data = temporaryFolder();
  const boots: unknown[] = [];
  const protocol = probe({
    start(_me, _peers, saved, world) {
      boots.push(structuredClone(saved));
      const log = (saved.log ?? []) as number[];
      world.save({ boots: Number(saved.boots ?? 0) + 1, log: { from: log.length, items: [log.length] } });
      return { booted: true };
    },
  });
  for (const end of ['stop', 'crash', 'stop'] as const) {
    const node = await startNode({ protocol, data, describe: ({ booted }) => ({ booted: Boolean(booted) }) });
    await until(node, ({ state }) => state.booted === true);
    await node[end]();
  }
  expect(boots).toEqual([{}, { boots: 1, log: [0] }, { boots: 2, log: [0, 1] }]);
});

test('a port in use gives a clear error, and the data folder can be used again', async () => {
  const usedPort = createServer();
  onTestFinished(() => void usedPort.close());
  const at = await listen(usedPort, anyPort, 'listen');
  const data = temporaryFolder();
  const sentence = 'another program already uses this port. Stop it or choose another port';
  await expect(startNode({ data, listen: at })).rejects.toThrow(
    `Cannot listen for other nodes on ${formatHostPort(at)}: ${sentence}`,
  );
  await expect(startNode({ data, http: at })).rejects.toThrow(
    `Cannot show the status pages on ${formatHostPort(at)}: ${sentence}`,
  );
  await startNode({ data });
});

test('a node whose handler throws stops with an error, and releases its folder and its connections', async () => {
  const data = temporaryFolder();
  const protocol = probe({
    onMessage(state) {
      (state.votes as string[]).push('x');
      return undefined;
    },
  });
  const sendingProtocol = probe({
    start(_me, _peers, _saved, world) {
      world.send('n1', { kind: 'vote' });
      return {};
    },
  });
  const [n1, n2] = await startTwoNodes({ protocol, data }, { protocol: sendingProtocol });
  const failure = await n1.stopped;
  expect(failure?.message).toMatch(
    /^n1 crashed in onMessage, handling vote from n2: TypeError: .*push.*\n +at .*node\.system\.test\.ts:\d+:\d+/,
  );
  await until(n2, ({ peers }) => peers.n1?.connected === false);
  await startNode({ data });
});

test('an async handler stops the node, because nothing would wait for its promise', async () => {
  const ticking = probe({
    start(_me, _peers, _saved, world) {
      world.setTimer('tick', 0);
      return {};
    },
    onTimer: (async () => {}) as never,
  });
  expect((await (await startNode({ protocol: ticking })).stopped)?.message).toMatch(/onTimer.*tick.*async/);
});

test('a message that a node sends to itself arrives after the save of the same turn is on the disk', async () => {
  let isSaved = false;
  const [ticked, heard] = [Promise.withResolvers<void>(), Promise.withResolvers()];
  const slowStore: typeof logStore = {
    async open(store) {
      const log = await logStore.open(store);
      async function save(changes: Parameters<typeof log.save>[0]) {
        // A message that did not wait for this save would be handled before the timer.
        await ticked.promise;
        await log.save(changes);
        isSaved = true;
      }
      return { saved: log.saved, save, close: () => log.close() };
    },
  };
  const protocol = probe({
    start(_me, _peers, _saved, world) {
      world.send('n1', { kind: 'note' });
      world.save({ term: 1 });
      world.setTimer('tick', 0);
      return {};
    },
    onTimer: () => void ticked.resolve(),
    onMessage: (_state, from, message) => void heard.resolve({ from, message, isSaved }),
  });
  await startNode({ protocol, logStore: slowStore });
  expect(await heard.promise).toEqual({ from: 'n1', message: { kind: 'note' }, isSaved: true });
});

test('an error in `describe` does not stop the node', async () => {
  const protocol = probe({ start: () => ({ role: undefined }) });
  const node = await startNode({ protocol, describe: ({ role }) => ({ role: (role as { kind: string }).kind }) });
  await until(node, ({ state }) => String(state.undescribed).startsWith('TypeError'));
});

test('only a status request calls `describeOnRequest`', async () => {
  const described = Promise.withResolvers<void>();
  let calls = 0;
  const node = await startNode({
    describe() {
      described.resolve();
      return { role: 'follower' };
    },
    describeOnRequest: () => ({ calls: ++calls }),
  });
  await described.promise;
  expect(calls).toBe(0);
  await until(node, ({ state }) => state.role === 'follower' && state.calls === calls);
});

test('a node can be stopped twice, and after a crash', async () => {
  const node = await startNode({});
  await Promise.all([node.stop(), node.stop()]);
  await node.crash();
  expect(await node.stopped).toBeUndefined();
});
