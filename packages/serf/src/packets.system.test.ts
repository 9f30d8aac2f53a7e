/** Tests packets of real agents, packets of this node, and packets that are damaged in many ways. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { recordedPackets, recordedPushPull } from '../testing/recorded-packets.ts';
import { encodeFields } from './fields.ts';
import { MalformedPacket } from './malformed-packet.ts';
import { decodePacket, encodePackets, maxPacketSize } from './packets.ts';
import { decodePushPull, encodePushPull, type PushPull } from './push-pull.ts';
import { encodeTags, versions } from './tags.ts';
import { encodeContact, encodeMessage, type WireMessage } from './wire.ts';

const contact = { host: '10.200.255.254', port: 7946, meta: encodeTags({ role: 'student' }), versions };
const key = Uint8Array.from({ length: 32 }, (_, i) => i);

const messages: Exclude<WireMessage, { kind: 'other' }>[] = [
  { kind: 'ping', sequence: 7, target: 's1' },
  { kind: 'indirect-ping', sequence: 8, target: 's2', at: { host: '127.0.0.2', port: 7946 } },
  { kind: 'ack', sequence: 2 ** 32 - 1, coordinate: { vector: [1, -0.5], height: 1e-5, error: 1.5, adjustment: 0 } },
  { kind: 'ack', sequence: 9 },
  { kind: 'suspect', member: 's3', incarnation: 3, from: 's1' },
  { kind: 'dead', member: 's3', incarnation: 3, from: 's3' },
  { kind: 'alive', member: 'student', incarnation: 4, contact },
  { kind: 'leave-intent', time: 5, member: 's1' },
  { kind: 'join-intent', time: 6, member: 's1' },
  { kind: 'event', time: 7, name: 'deploy', payload: 'größer ≥ 日本' },
];

const state: PushPull = {
  isJoin: true,
  members: [
    { name: 'student', status: 'alive', incarnation: 1, contact },
    { name: 's1', status: 'left', incarnation: 2, contact: { ...contact, port: 1 } },
  ],
  memberTime: 12,
  eventTime: 34,
  events: [{ kind: 'event', time: 33, name: 'deploy', payload: 'v2' }],
};

test.each([
  { vector: [Number.NaN, 0] },
  { vector: [null] },
  { vector: undefined },
  { height: Number.POSITIVE_INFINITY },
  { error: 'text' },
])('an ack with the coordinate %o counts, and so does the rest of its packet', (mistake) => {
  const coordinate = { vector: [1, 2], height: 1, error: 1, adjustment: 0, ...mistake } as never;
  const update = { kind: 'suspect', member: 's3', incarnation: 3, from: 's1' } as const;
  const packets = encodePackets([encodeMessage({ kind: 'ack', sequence: 1, coordinate }), encodeMessage(update)]);
  expect(packets.flatMap((packet) => decodePacket(packet))).toEqual([{ kind: 'ack', sequence: 1 }, update]);
});

describe('packets of real agents', () => {
  test('a ping', () => {
    expect(decodePacket(recordedPackets.ping)).toEqual([{ kind: 'ping', sequence: 4, target: 'student' }]);
  });

  test('a checksum around a new member', () => {
    const contact = { host: '127.0.0.1', port: 25_220, meta: encodeTags({ role: 'student' }) };
    expect(decodePacket(recordedPackets.alive)).toMatchObject([{ kind: 'alive', member: 'student', contact }]);
  });

  test('a ping that also informs the suspect of the suspicion', () => {
    expect(decodePacket(recordedPackets.pingOfSuspect)).toEqual([
      { kind: 'ping', sequence: 7, target: 'student' },
      { kind: 'suspect', member: 'student', incarnation: 1, from: 's2' },
    ]);
  });

  test('the compressed state of three members', () => {
    const state = decodePushPull(recordedPushPull);
    expect(state).toMatchObject({ memberTime: 3, eventTime: 1 });
    expect(state?.members.map(({ name, status, contact }) => [name, status, contact.port])).toEqual([
      ['s3', 'alive', 25_203],
      ['s1', 'alive', 25_201],
      ['s2', 'alive', 25_202],
    ]);
  });
});

describe.each([
  ['in clear text', undefined],
  ['encrypted', key],
])('a message that this node writes %s', (_name, key) => {
  test('can also be read by it', () => {
    const packets = encodePackets(messages.map(encodeMessage), key);
    expect(packets).toHaveLength(1);
    expect(packets.flatMap((packet) => decodePacket(packet, key))).toEqual(messages);
    expect(decodePushPull(encodePushPull(state, key), key)).toEqual(state);
  });

  test('is split into packets that fit', () => {
    const many = Array.from({ length: 300 }, () => messages).flat();
    const packets = encodePackets(many.map(encodeMessage), key);
    expect(Math.max(...packets.map(({ length }) => length))).toBeLessThanOrEqual(maxPacketSize);
    expect(packets.flatMap((packet) => decodePacket(packet, key))).toHaveLength(many.length);
  });
});

test('a packet with another key, or without one, is refused', () => {
  const [packet = new Uint8Array()] = encodePackets(messages.map(encodeMessage), key);
  expect(() => decodePacket(packet, key.toReversed())).toThrow(MalformedPacket);
  expect(() => decodePacket(recordedPackets.ping, key)).toThrow(MalformedPacket);
});

describe('damaged packets are refused, whatever they contain', () => {
  const [whole = new Uint8Array()] = encodePackets(messages.map(encodeMessage));
  const valid = [...Object.values(recordedPackets), whole, ...messages.map(encodeMessage)];
  const streams = [recordedPushPull, encodePushPull(state)];

  const changed = (originals: readonly Uint8Array[]) =>
    fc
      .tuple(fc.constantFrom(...originals), fc.array(fc.tuple(fc.nat(), fc.nat(255)), { maxLength: 4 }), fc.nat())
      .map(([original, changes, length]) => {
        const bytes = Uint8Array.from(original);
        for (const [at, byte] of changes) bytes[at % bytes.length] = byte;
        return bytes.subarray(0, length % 3 === 0 ? length % bytes.length : bytes.length);
      });
  const typed = fc
    .tuple(fc.nat(13), fc.uint8Array({ maxLength: 200 }))
    .map(([type, rest]) => Uint8Array.of(type, ...rest));

  const isRefusedOrRead = (decode: () => unknown): boolean => {
    try {
      decode();
      return true;
    } catch (error) {
      return error instanceof MalformedPacket;
    }
  };
  const settings = { seed: 1, numRuns: 2_000 };

  test('in a packet', async () => {
    await fc.assert(
      fc.property(fc.oneof(changed(valid), typed), (bytes) => isRefusedOrRead(() => decodePacket(bytes))),
      settings,
    );
  });

  test('in a stream', async () => {
    await fc.assert(
      fc.property(fc.oneof(changed(streams), typed), (bytes) => isRefusedOrRead(() => decodePushPull(bytes))),
      settings,
    );
  });

  test('a truncated packet is never read', () => {
    for (const packet of [...Object.values(recordedPackets), whole])
      for (let length = 0; length < packet.length; length++)
        expect(() => decodePacket(packet.subarray(0, length))).toThrow(MalformedPacket);
  });

  test('a stream is complete only with its last byte', () => {
    const stream = encodePushPull(state);
    for (let length = 0; length < stream.length; length++)
      expect(decodePushPull(stream.subarray(0, length))).toBeUndefined();
  });
});

test('an event with any payload is passed on unchanged', async () => {
  const property = fc.property(fc.string(), fc.uint8Array(), (Name, Payload) => {
    const packet = Uint8Array.of(8, 3, ...encodeFields({ LTime: 1, Name, Payload, CC: false }));
    expect(encodeMessage(JSON.parse(JSON.stringify(decodePacket(packet)[0])))).toEqual(packet);
  });
  await fc.assert(property, { seed: 1 });
});

test('a member with an IPv6 address is left out, and the others are read', () => {
  const ipv4 = encodeFields({ Name: 'four', ...encodeContact(contact) });
  const ipv6 = encodeFields({ Name: 'six', ...encodeContact(contact), Addr: new Uint8Array(16).fill(1, 15) });
  const stream = Uint8Array.of(6, ...encodeFields({ Nodes: 2 }), ...ipv6, ...ipv4);
  expect(decodePushPull(stream)?.members).toMatchObject([{ name: 'four' }]);
  expect(decodePacket(Uint8Array.of(4, ...ipv6))).toEqual([{ kind: 'other', type: 4 }]);
});
