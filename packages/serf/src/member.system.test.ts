/** Tests members in this process on localhost: they find each other, and invalid packets do not stop them. */
import { createSocket } from 'node:dgram';
import { connect } from 'node:net';
import { gossipNode, type Membership } from '@weekend/gossip';
import { freePort } from '@weekend/process/free-ports';
import { afterEach, expect, test } from 'vitest';
import { recordedPackets } from '../testing/recorded-packets.ts';
import { type MemberOptions, SerfMember } from './member.ts';
import type { ClusterView } from './view.ts';

/** A stage that accepts all updates and sends no probes. */
const trusting: Membership = {
  onProbe() {},
  onProbeTimeout() {},
  onPing: (_state, from, sequence, world) => world.send(from, { kind: 'ack', sequence }) as undefined,
  onAck() {},
  onIndirectPing() {},
  onUpdate(state, { member, kind, incarnation }) {
    state.members[member] = { status: kind, incarnation, accusers: [] };
  },
  onSuspicionTimeout() {},
  selectUpdates: () => [],
  onEvent() {},
  onLeave() {},
};

const running: SerfMember[] = [];
afterEach(() => {
  for (const member of running.splice(0)) member.stop();
});

async function start(options: Pick<MemberOptions, 'name'> & Partial<MemberOptions>) {
  const waiting = new Set<(view: ClusterView) => void>();
  const member = await SerfMember.start({
    protocol: gossipNode(trusting),
    listen: { host: '127.0.0.1', port: await freePort() },
    seeds: [],
    onChange(view) {
      for (const check of waiting) check(view);
    },
    ...options,
  });
  running.push(member);
  const until = (holds: (view: ClusterView) => boolean) =>
    new Promise<void>((resolve) => {
      const check = (view: ClusterView) => {
        if (holds(view)) resolve();
      };
      waiting.add(check);
      check(member.view);
    });
  return { member, until };
}

const knows =
  (...names: string[]) =>
  ({ members }: ClusterView) =>
    names.every((name) => members.some((member) => member.name === name && member.status === 'alive'));

test.each([
  ['in clear text', undefined],
  ['encrypted', new Uint8Array(16)],
])('two members exchange their state, %s', async (_name, key) => {
  const first = await start({ name: 'first', key });
  const second = await start({ name: 'second', key, seeds: [first.member.listen] });
  await Promise.all([first.until(knows('second')), second.until(knows('first'))]);
  expect(first.member.view.members[1]?.address).toBe(`127.0.0.1:${second.member.listen.port}`);
});

test('a seed that does not answer is reported', async () => {
  const port = await freePort();
  const address = await new Promise<string>((resolve, reject) => {
    start({ name: 'alone', seeds: [{ host: '127.0.0.1', port }], onUnreachable: resolve }).catch(reject);
  });
  expect(address).toBe(`127.0.0.1:${port}`);
});

test('invalid packets and streams are counted, and the member continues', async () => {
  const { member } = await start({ name: 'student' });
  const { port, host } = member.listen;
  const stream = connect({ port, host, localPort: await freePort() });
  stream.end('GET / HTTP/1.1\r\n\r\n');
  await new Promise((resolve) => stream.once('close', resolve));
  const socket = createSocket('udp4');
  socket.bind(await freePort(), host);
  const truncated = recordedPackets.alive.subarray(0, 50);
  socket.send(truncated, port, host);
  socket.send(recordedPackets.ping, port, host);
  const [reply] = await new Promise<Buffer[]>((resolve) =>
    socket.once('message', (...received) => resolve([received[0]])),
  );
  socket.close();
  expect(reply?.[0]).toBe(2);
  expect(member.refused).toBe(2);
});
