/** Tests that a message to a client's address arrives at the gateway of its node, and only there. */
import { expect, test } from 'vitest';
import { RawConnection } from '../../testing/raw-connection.ts';
import { type Probe, probe, startNode, startTwoNodes, until } from '../../testing/test-nodes.ts';
import { clientAddress, nodeOfClient } from '../network/client-address.ts';
import type { Gateway, NodeHandle } from './gateway.ts';

/** A protocol that answers every `ask` message. */
const answering = probe({
  onMessage(state, from, message, world) {
    if (message.kind === 'ask') world.send(from, { kind: 'answer', of: state.me });
    return undefined;
  },
  start: (me) => ({ me }),
});

/** A gateway that records the messages it receives. */
function createTestGateway() {
  const messages: string[] = [];
  const waiting: (() => void)[] = [];
  let nodeHandle: NodeHandle<Probe> | undefined;
  const open = (handle: NodeHandle<Probe>): Gateway<Probe> => {
    nodeHandle = handle;
    return {
      onUpgrade: () => {},
      deliver(replies) {
        for (const { to, text } of replies) messages.push(`${to} ${text}`);
        for (const resolve of waiting.splice(0)) resolve();
      },
      onTurns: () => {},
      pause: () => {},
      close: () => messages.push('closed'),
    };
  };
  const next = () => new Promise<void>((resolve) => waiting.push(resolve));
  return { messages, open, next, door: () => nodeHandle as NodeHandle<Probe> };
}

test('a client sends a request to its own node and to another one, and receives both answers', async () => {
  const { messages, open, next, door: nodeHandle } = createTestGateway();
  const [n1] = await startTwoNodes({ protocol: answering, gateway: open }, { protocol: answering });
  await until(n1, ({ peers }) => peers.n2?.connected === true);
  const client = clientAddress('n1', 'c7');
  for (const node of ['n1', 'n2']) {
    const answered = next();
    nodeHandle().post(client, node, { kind: 'ask' });
    await answered;
  }
  expect(messages).toEqual(['n1', 'n2'].map((of) => `${client} {"kind":"answer","of":"${of}"}`));
  await n1.stop();
  expect(messages.at(-1)).toBe('closed');
});

test('a message to an address outside the cluster still stops the sender', async () => {
  for (const to of ['client/n9/c1', 'client/n1', 'n9']) {
    const protocol = probe({
      start(_me, _peers, _saved, world) {
        world.send(to, { kind: 'answer' });
        return {};
      },
    });
    const failure = await (await startNode({ protocol })).stopped;
    expect(failure?.message).toContain(`Cannot send answer to ${to}: the cluster is n1`);
  }
});

test('a peer can send only for its own clients', async () => {
  const { messages, open, next } = createTestGateway();
  const unusedAddress = { host: '127.0.0.1', port: 0 };
  const node = await startNode({ protocol: answering, peers: { n2: unusedAddress, n3: unusedAddress }, gateway: open });
  const peer = new RawConnection(node.listen);
  await peer.shakeHands();
  const answered = next();
  peer.frame('client/n1/c1{"kind":"answer"}');
  await answered;
  expect(messages).toEqual(['client/n1/c1 {"kind":"answer"}']);
  peer.frame('client/n3/c1{"kind":"ask"}');
  await peer.closed;
  const another = new RawConnection(node.listen);
  await another.shakeHands();
  another.frame('client/n1/c1{"kind":');
  await another.closed;
  expect([node.status().counters.refused.garbled, messages.length]).toEqual([2, 1]);
});

test('a client’s address contains its node', () => {
  expect(['client/n1/a/b', 'client/n1', 'n1', 'clients/n1/a'].map(nodeOfClient)).toEqual([
    'n1',
    undefined,
    undefined,
    undefined,
  ]);
});
