/** Tests what nodes learn from their connections: lost disks, new members, and that a slow peer is alive. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { RawConnection } from '../../testing/raw-connection.ts';
import { anyPort, type Probe, probe, startNode, temporaryFolder, until } from '../../testing/test-nodes.ts';
import { prepareFolders } from '../identity/prepared-folder.ts';
import type { NodeOptions, RunningNode } from '../index.ts';
import { framesOf } from './frames.ts';
import { pingInterval } from './limits.ts';

/** Each node sends a question to its peers when it starts, and counts the messages that it receives. */
const asking: Partial<NodeOptions<Probe>> = {
  protocol: probe({
    dynamicMembers: true,
    start(_me, peers, _saved, world) {
      for (const peer of peers) world.send(peer, { kind: 'question' });
      return { received: 0 };
    },
    onMessage(state, from, { kind }, world) {
      state.received = Number(state.received) + 1;
      if (kind === 'question') world.send(from, { kind: 'reply' });
      return undefined;
    },
  }),
  describe: ({ received }) => ({ received: Number(received) }),
};

const startSecond = (first: RunningNode, options: Partial<NodeOptions<Probe>> = {}): Promise<RunningNode> =>
  startNode({ ...asking, id: 'n2', peers: { n1: first.listen }, ...options });

const hasReceived = (node: RunningNode, count: number): Promise<void> =>
  until(node, ({ state }) => state.received === count);

test('a node replies to a member that it does not know', async () => {
  const n1 = await startNode(asking);
  await hasReceived(await startSecond(n1), 1);
  expect(n1.status().peers.n2?.connected).toBe(true);
});

test('a node reaches a replacement at its new address', async () => {
  const withVoters = { hasChangedMembers: () => false, voters: ['n1', 'n2'] };
  const data = temporaryFolder();
  await prepareFolders(['n1', 'n2'], withVoters.voters, (id) => join(data, id));
  const n1 = await startNode({ ...asking, ...withVoters, data: join(data, 'n1'), peers: { n2: anyPort } });
  await startSecond(n1, withVoters);
  await until(n1, ({ peers }) => peers.n2?.connected === true);
});

test.for(['an empty folder', 'an old copy'])('a node with %s stops before its first message', async (kind) => {
  const [witnessData, data, wrongData] = [temporaryFolder(), temporaryFolder(), temporaryFolder()];
  const witness = await startNode({ ...asking, data: witnessData });
  for (const run of [1, 2]) {
    const n2 = await startSecond(witness, { data });
    await hasReceived(witness, run);
    await n2.crash();
    if (run === 1 && kind === 'an old copy') cpSync(data, wrongData, { recursive: true });
  }
  await witness.stop();
  const restarted = await startNode({ ...asking, data: witnessData });
  const failure = await (await startSecond(restarted, { data: wrongData })).stopped;
  expect(failure).toMatchObject({ kind: 'lost-disk', message: expect.stringContaining('cluster replace n2') });
  expect(restarted.status().counters.messagesReceived).toBe(0);
  await expect(startNode({ id: 'n2', data: wrongData })).rejects.toThrow('it has lost data');
  await startSecond(restarted, { data });
  await hasReceived(restarted, 1);
});

test('a peer whose pings wait behind a large message still gets replies', async () => {
  const peer = new RawConnection((await startNode(asking)).listen);
  await peer.shakeHands();
  await peer.receive();
  const frame = framesOf(['x'.repeat(1_000)]);
  let now = performance.now();
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now);
  onTestFinished(() => clock.mockRestore());
  for (let at = 0; at < 500; at += 100) {
    now += pingInterval + 1;
    expect(await peer.bytes(frame.subarray(at, at + 100)).receive()).toBe('');
  }
});

test('a timer waits for the rest of a message of its peer', async () => {
  const events: string[] = [];
  const due = Promise.withResolvers<void>();
  const clock = vi.spyOn(performance, 'now').mockReturnValue(performance.now());
  onTestFinished(() => clock.mockRestore());
  const node = await startNode({
    peers: { n2: anyPort },
    protocol: probe({
      onMessage(_state, _from, { kind }, world) {
        events.push(kind);
        if (kind === 'first') world.setTimer('silence', 0);
        return undefined;
      },
      onTimer: (_state, timer) => void events.push(timer),
    }),
    describe: () => ({ received: events.length }),
    awaitedPeer() {
      setImmediate(due.resolve);
      return 'n2';
    },
    waitingNotice: { kind: 'waiting' },
  });
  const peer = new RawConnection(node.listen);
  await peer.shakeHands();
  const frames = framesOf(['{"kind":"first"}', '{"kind":"second"}']);
  peer.bytes(frames.subarray(0, -1));
  await due.promise;
  peer.bytes(frames.subarray(-1));
  await hasReceived(node, 3);
  expect(events).toEqual(['first', 'second', 'silence']);
});
