/**
 * Tests that connections without a valid handshake are refused, are counted under the right reason, and do not disturb
 * other connections.
 */
// @module-tag isolated

import { once } from 'node:events';
import { expect, onTestFinished, test, vi } from 'vitest';
import { raft, referenceElection, referenceStages } from '../../testing/processes.ts';
import { RawConnection } from '../../testing/raw-connection.ts';
import { type Probe, probe, startNode, startTwoNodes, until } from '../../testing/test-nodes.ts';
import type { RejectionReason } from '../counters.ts';
import { loadDeployment } from '../deployment.ts';
import type { NodeOptions, RunningNode } from '../index.ts';
import { framesOf } from './frames.ts';
import { createProof, handshakeFrameLimit } from './handshake.ts';
import { frameLimit, handshakeTimeout, maxUnauthenticatedConnections } from './limits.ts';

/** Starts node n1 with the peers n2 and n3, and records the messages that reach its handler. */
async function startRecordingNode(): Promise<{ node: RunningNode; heard: string[] }> {
  const received: string[] = [];
  const protocol = probe({
    onMessage(state, from, message) {
      received.push(`${from}: ${message.kind}`);
      state.heard = received.length;
      return undefined;
    },
  });
  const unusedAddress = { host: '127.0.0.1', port: 0 };
  const node = await startNode({
    protocol,
    peers: { n2: unusedAddress, n3: unusedAddress },
    describe: ({ heard }: Probe['State']) => ({ heard: Number(heard ?? 0) }),
  });
  // A handshake times out only if the test advances the clock.
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  return { node, heard: received };
}

const refusals = (node: RunningNode) =>
  Object.fromEntries(Object.entries(node.status().counters.refused).filter(([, count]) => count > 0));

/** Invalid behaviour in place of a handshake, and the expected reason for refusing it. */
const invalidCallers: [what: string, reason: RejectionReason, behave: (connection: RawConnection) => unknown][] = [
  ['bytes that are not a frame', 'oversized', (connection) => connection.bytes(Buffer.from('GET / HTTP/1.1\r\n\r\n'))],
  ['a frame that is not JSON', 'garbled', (connection) => connection.frame('{"kind":')],
  ['a frame that is not an object', 'garbled', (connection) => connection.frame('[1,2]')],
  ['a frame that is not UTF-8', 'garbled', (connection) => connection.bytes(Buffer.from([0, 0, 0, 2, 0xff, 0xfe]))],
  ['an empty frame', 'garbled', (connection) => connection.frame('')],
  [
    'a message without a handshake',
    'garbled',
    (connection) => connection.sendMessage({ kind: 'RequestVote', term: 99 }),
  ],
  ['a proof before a hello', 'garbled', (connection) => connection.sendMessage({ kind: 'proof', proof: '' })],
  ['another version', 'other-version', (connection) => connection.hello({ version: 99 })],
  ['an unknown name', 'unknown-sender', (connection) => connection.hello({ from: 'n9' })],
  ['the name of the node itself', 'unknown-sender', (connection) => connection.hello({ from: 'n1' })],
  [
    'a name that every JavaScript object has as a property',
    'unknown-sender',
    (connection) => connection.hello({ from: 'constructor' }),
  ],
  ['a request for another node', 'wrong-receiver', (connection) => connection.hello({ to: 'n3' })],
  [
    'a frame too long for a handshake',
    'oversized',
    (connection) => connection.frame('x'.repeat(handshakeFrameLimit + 1)),
  ],
  [
    'an incomplete frame and a disconnect',
    'cut-off',
    (connection) => connection.bytes(Buffer.from([0, 0, 0, 9, 1])).socket.end(),
  ],
  ['a disconnect without any data', 'cut-off', (connection) => connection.socket.end()],
  [
    'a wrong key',
    'wrong-key',
    (connection) => connection.shakeHands('n2', 'a key that does not belong to the cluster'),
  ],
];

test.each(invalidCallers)('%s is refused as %s', async (_what, reason, sendInvalid) => {
  const { node, heard } = await startRecordingNode();
  const connection = new RawConnection(node.listen);
  await sendInvalid(connection);
  await until(node, ({ counters }) => counters.refused[reason] > 0);
  await connection.closed;
  expect(refusals(node)).toEqual({ [reason]: 1 });
  const validCaller = new RawConnection(node.listen);
  await validCaller.shakeHands();
  validCaller.sendMessage({ kind: 'still-there' });
  await until(node, ({ state }) => state.heard === 1);
  expect(heard).toEqual(['n2: still-there']);
});

test('an invalid frame after the handshake closes the connection, and the handler does not see it', async () => {
  const notMessages = ['nonsense', '"kind"', 'null', '[]', '{}', '{"kind":7}', '{"kind":null}'];
  const { node, heard } = await startRecordingNode();
  for (const text of notMessages) {
    const connection = new RawConnection(node.listen);
    await connection.shakeHands();
    connection.frame(text).sendMessage({ kind: 'too-late' });
    await connection.closed;
  }
  expect([refusals(node), heard]).toEqual([{ garbled: notMessages.length }, []]);
});

test('a peer that announces a frame above the limit is refused before it sends the frame', async () => {
  const { node } = await startRecordingNode();
  const connection = new RawConnection(node.listen);
  await connection.shakeHands();
  const header = Buffer.alloc(4);
  header.writeUInt32BE(frameLimit + 1);
  connection.bytes(header);
  await connection.closed;
  expect(refusals(node)).toEqual({ oversized: 1 });
});

test('a connection that ends in the middle of a message is counted, and the incomplete message is dropped', async () => {
  const { node, heard } = await startRecordingNode();
  const connection = new RawConnection(node.listen);
  await connection.shakeHands();
  connection.sendMessage({ kind: 'whole' });
  connection.bytes(framesOf(['{"kind":"half"}']).subarray(0, 9)).socket.end();
  await until(node, ({ counters, state }) => counters.refused['cut-off'] > 0 && state.heard === 1);
  expect(heard).toEqual(['n2: whole']);
});

test('a recorded handshake cannot be replayed', async () => {
  const { node } = await startRecordingNode();
  const validCaller = new RawConnection(node.listen);
  const recordedHandshake = await validCaller.shakeHands();
  const replayingCaller = new RawConnection(node.listen).hello({ nonce: recordedHandshake.dialerNonce });
  await replayingCaller.receive();
  replayingCaller.sendMessage({
    kind: 'proof',
    proof: createProof('a key that only the tests know', 'dialer', recordedHandshake),
  });
  await replayingCaller.closed;
  expect(refusals(node)).toEqual({ 'wrong-key': 1 });
});

test('a peer cannot send under the name of another one', async () => {
  const { node, heard } = await startRecordingNode();
  const peer = new RawConnection(node.listen);
  await peer.shakeHands('n3');
  peer.sendMessage({ kind: 'vote', from: 'n2', sender: 'n2' });
  await until(node, ({ state }) => state.heard === 1);
  expect(heard).toEqual(['n3: vote']);
});

test('a ping from a peer is answered', async () => {
  const { node } = await startRecordingNode();
  const peer = new RawConnection(node.listen);
  await peer.shakeHands();
  await peer.receive();
  peer.frame('');
  expect(await peer.receive()).toBe('');
});

test('a second connection of a peer replaces the first', async () => {
  const { node, heard } = await startRecordingNode();
  const first = new RawConnection(node.listen);
  await first.shakeHands();
  await first.receive();
  const second = new RawConnection(node.listen);
  await second.shakeHands();
  await first.closed;
  second.sendMessage({ kind: 'from-the-second' });
  await until(node, ({ state }) => state.heard === 1);
  expect(heard).toEqual(['n2: from-the-second']);
});

test('a caller that sends single bytes gets no more time for the handshake than a silent one', async () => {
  const { node } = await startRecordingNode();
  const callers = [
    new RawConnection(node.listen),
    new RawConnection(node.listen),
    new RawConnection(node.listen).hello(),
  ];
  // The third connection was opened last. When it receives a challenge, the server has accepted all three
  // connections.
  await callers[2]?.receive();
  callers[1]?.bytes(Buffer.from([0]));
  vi.advanceTimersByTime(handshakeTimeout / 2);
  callers[1]?.bytes(Buffer.from([0]));
  vi.advanceTimersByTime(handshakeTimeout / 2);
  await Promise.all(callers.map(({ closed }) => closed));
  expect(refusals(node)).toEqual({ silent: 3 });
});

test('a thousand idle connections do not keep a peer out', async () => {
  const idle = 1000;
  const { node, heard } = await startRecordingNode();
  // Connects one by one, because the system drops connections if too many wait to be accepted.
  for (let i = 0; i < idle; i++) await once(new RawConnection(node.listen).socket, 'connect');
  await until(node, ({ counters }) => counters.refused.crowded === idle - maxUnauthenticatedConnections);
  const validCaller = new RawConnection(node.listen);
  await validCaller.shakeHands();
  validCaller.sendMessage({ kind: 'made-it' });
  await until(node, ({ state }) => state.heard === 1);
  expect(heard).toEqual(['n2: made-it']);
});

test('two nodes with different keys do not exchange messages, and both count the refusals', async () => {
  const received: string[] = [];
  const protocol = probe({
    start(me, [peer], _saved, world) {
      world.send(String(peer), { kind: `from ${me}` });
      return {};
    },
    onMessage(_state, _from, message) {
      received.push(message.kind);
      return undefined;
    },
  });

  const [n1, n2] = await startTwoNodes({ protocol }, { protocol, clusterKey: 'quite another key' });
  await Promise.all([n1, n2].map((node) => until(node, ({ counters }) => counters.refused['wrong-key'] >= 3)));
  expect([received, n1.status().peers.n2?.connected, n2.status().peers.n1?.connected]).toEqual([[], false, false]);
});

test('a malformed message from a peer is refused and counted, and the node and the connection continue', async () => {
  const reference = await loadDeployment(raft, { election: referenceElection, ...referenceStages });
  const node = await startNode({
    ...(reference as unknown as Partial<NodeOptions<Probe>>),
    // The raw connection names no data folder.
    hasChangedMembers: undefined,
    peers: { n2: { host: '127.0.0.1', port: 0 } },
  });
  const peer = new RawConnection(node.listen);
  await peer.shakeHands();
  peer.sendMessage({ kind: 'AppendEntries', term: 5 }).sendMessage({ kind: 'RequestVote', term: 'x' });
  const leader = { term: 5, leaderId: 'n2' };
  const log = { prevLogIndex: 0, prevLogTerm: 0, leaderCommit: 1 };
  peer.sendMessage({ kind: 'AppendEntries', ...leader, ...log, entries: [{ term: 5, command: { kind: 'unknown' } }] });
  const members = { version: 0, voters: ['n1', 'n2'], learners: [] };
  const snapshot = { lastIndex: 9, lastTerm: 5, members, terms: [{ term: 5, lastIndex: 9 }] };
  peer.sendMessage({ kind: 'InstallSnapshot', ...leader, snapshot, chunk: 0, chunkCount: 1, data: '{"pairs":[' });
  peer.frame('client/n1/x\n{"kind":"Reply","id":{"session":null,"seq":1}}');
  peer.sendMessage({ kind: 'RequestVote', term: 900, candidateId: 'n2', lastLogIndex: 0, lastLogTerm: 0 });
  await until(node, ({ state }) => Number(state.term) >= 900);
  expect(refusals(node)).toEqual({ malformed: 5 });
});
