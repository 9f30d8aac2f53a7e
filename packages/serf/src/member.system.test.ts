/** Tests members in this process on localhost: they find each other, and invalid packets do not stop them. */
import { createSocket } from 'node:dgram';
import { connect } from 'node:net';
import { gossipNode, type Membership } from '@weekend/gossip';
import { freePort } from '@weekend/process/free-ports';
import { afterEach, expect, onTestFinished, test } from 'vitest';
import { recordedPackets } from '../testing/recorded-packets.ts';
import { type MemberOptions, SerfMember } from './member.ts';
import type { PushPull } from './push-pull.ts';
import { SerfAgent } from './serf-agent.ts';
import { versions } from './tags.ts';
import { Transport } from './transport.ts';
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
  onEvent(state, event) {
    state.events.push(event);
  },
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

test('invalid packets and streams are ignored, and the member continues', async () => {
  const { member } = await start({ name: 'student' });
  const { port, host } = member.listen;
  const stream = connect({ port, host, localPort: await freePort() });
  stream.resume().end('GET / HTTP/1.1\r\n\r\n');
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
});

test('a member reports another member with its name', async () => {
  const { member } = await start({ name: 'student' });
  const conflict = Promise.withResolvers<string>();
  await start({ name: 'student', seeds: [member.listen], onNameConflict: conflict.resolve });
  expect(await conflict.promise).toBe(`127.0.0.1:${member.listen.port}`);
});

test.each([
  ['needs its key', new Uint8Array(16), undefined],
  ['is not encrypted', undefined, new Uint8Array(16)],
  ['another key', new Uint8Array(16), new Uint8Array(32)],
])('a mistake with the key is explained: %s', async (text, clusterKey, key) => {
  const { member } = await start({ name: 'first', key: clusterKey });
  const failure = Promise.withResolvers<Error>();
  await start({ name: 'second', key, seeds: [member.listen], onUnreachable: (_, error) => failure.resolve(error) });
  expect((await failure.promise).message).toContain(text);
});

/** Sends a state to the member at `to`, and returns that member's state. */
function exchange(to: MemberOptions['listen'], state: Partial<PushPull>): Promise<PushPull> {
  const transport = new Transport(undefined);
  const empty = { isJoin: false, members: [], memberTime: 1, eventTime: 1, events: [] };
  return transport.pushPull(to, { ...empty, ...state }).finally(() => transport.close());
}

test('port 0 in an address means the port of the receiver', async () => {
  const { member, until } = await start({ name: 'student' });
  const contact = { host: '127.0.0.1', port: 0, meta: new Uint8Array(), versions };
  await exchange(member.listen, { members: [{ name: 'zero', status: 'alive', incarnation: 1, contact }] });
  await until(knows('zero'));
  expect(member.view.members[1]?.address).toBe(`127.0.0.1:${member.listen.port}`);
});

test('push/pull recovers missed events, but not those from before the join', async () => {
  const { member } = await start({ name: 'student' });
  const events = [1, 2].map((time) => ({ kind: 'event' as const, time, name: 'deploy', payload: '' }));
  await exchange(member.listen, { eventTime: 2, events: events.slice(0, 1) });
  await exchange(member.listen, { eventTime: 3, events });
  expect((await exchange(member.listen, {})).events).toEqual(events.slice(1));
});

test('a member announces its join, refutes each later force-leave once, and leaves with a later time', async () => {
  const seed = new Transport(undefined);
  onTestFinished(() => seed.close());
  const at = await seed.listen({ host: '127.0.0.1', port: await freePort() });
  const members = [
    { name: 'seed', status: 'alive' as const, incarnation: 1, contact: { ...at, meta: new Uint8Array(), versions } },
  ];
  const intents: string[] = [];
  seed.deliverTo({
    onPacket: (_, parts) =>
      intents.push(...parts.flatMap((part) => ('time' in part ? `${part.kind} ${part.time}` : []))),
    onPushPull: (_, reply) => reply({ isJoin: false, members, memberTime: 7, eventTime: 1, events: [] }),
  });
  const { member } = await start({ name: 'student', seeds: [at] });
  await expect.poll(() => intents, { timeout: 30_000 }).toEqual(['join-intent 7']);
  // An agent whose clock shows 9 gives this time to its next intent.
  await exchange(member.listen, { memberTime: 9 });
  expect((await exchange(member.listen, {})).memberTime).toBe(9);
  const leaves = (name: string, time: number) => ({ kind: 'leave-intent' as const, member: name, time });
  seed.send(member.listen, [leaves('student', 6), leaves('other', 9), leaves('student', 9), leaves('student', 9)]);
  await expect.poll(() => intents, { timeout: 30_000 }).toContain('join-intent 10');
  await member.leave();
  expect(intents).toEqual(['join-intent 7', 'join-intent 10', 'leave-intent 11']);
});

test('a real agent can have a Japanese name, and recovers an event', { tags: ['serf'] }, async () => {
  const [host, port] = ['127.0.0.1', await freePort(2)];
  const agent = await SerfAgent.start({ name: '田中', listen: { host, port }, rpc: { host, port: port + 1 } });
  onTestFinished(() => agent.kill());
  const { until } = await start({ name: 'student', seeds: [agent.listen] });
  await until(knows('田中'));
  const events = [{ kind: 'event' as const, time: 5, name: 'missed'.repeat(6), payload: 'v2\udcff' }];
  await exchange(agent.listen, { eventTime: 6, events });
  await agent.log.waitFor('missed');
  expect((await exchange(agent.listen, {})).events).toEqual(events);
});
