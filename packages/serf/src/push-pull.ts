/**
 * The full state of a member, sent over TCP. The stream does not contain its length: it is complete when all announced
 * members and Serf's own state have arrived. Each member is one msgpack value.
 */
import { type EventUpdate, type Status, statuses } from '@weekend/gossip';
import { decrypt, encrypt } from './encryption.ts';
import { decodeEvent, encodeEvent } from './event-fields.ts';
import { decodeValues, encodeFields, Fields } from './fields.ts';
import { MalformedPacket } from './malformed-packet.ts';
import { decompressed, orMalformed } from './packets.ts';
import { type Contact, decodeContact, encodeContact, messageTypes } from './wire.ts';

export interface PushPull {
  /** Whether the sender is joining the cluster. */
  isJoin: boolean;
  members: { name: string; status: Status; incarnation: number; contact: Contact }[];
  /** Serf's Lamport clocks of members and of events. */
  memberTime: number;
  eventTime: number;
  /** The recent events, for a member that has missed some. */
  events: EventUpdate[];
}

/** The maximum length of a member's state in bytes, enough for a cluster of 5,000 members. */
const maxStreamLength = 2 ** 20;

const serfState = 2;
const encryptedHeader = 5;

export function encodePushPull(
  { isJoin, members, memberTime, eventTime, events }: PushPull,
  key?: Uint8Array,
): Uint8Array {
  const state = Buffer.concat([
    Uint8Array.of(serfState),
    encodeFields({
      LTime: memberTime,
      StatusLTimes: {},
      LeftMembers: [],
      EventLTime: eventTime,
      Events: events.map((event) => ({ LTime: event.time, Events: [encodeEvent(event)] })),
      QueryLTime: 0,
    }),
  ]);
  const header = { Nodes: members.length, UserStateLen: state.length, Join: isJoin };
  const nodes = members.map(({ name, status, incarnation, contact }) =>
    encodeFields({ Name: name, Incarnation: incarnation, State: statuses.indexOf(status), ...encodeContact(contact) }),
  );
  const message = Buffer.concat([Uint8Array.of(messageTypes.pushPull), encodeFields(header), ...nodes, state]);
  return key ? encryptStream(message, key) : message;
}

/** Returns the reply to a stream that was refused. Its encryption shows the sender whether it has the right key. */
export function encodeRefusal(reason: string, key?: Uint8Array): Uint8Array {
  const message = Buffer.concat([Uint8Array.of(messageTypes.error), encodeFields({ Error: reason })]);
  return key ? encryptStream(message, key) : message;
}

/** Returns undefined while a part is missing. Throws `MalformedPacket`, and no other error. */
export function decodePushPull(bytes: Uint8Array, key?: Uint8Array): PushPull | undefined {
  if (bytes.length > maxStreamLength) throw new MalformedPacket(`more than ${maxStreamLength} bytes`);
  if (bytes.length === 0) return undefined;
  return orMalformed(() => {
    const message = key ? decryptStream(bytes, key) : bytes;
    return message && readMessage(message);
  });
}

function readMessage(bytes: Uint8Array): PushPull | undefined {
  if (bytes[0] === messageTypes.encrypted)
    throw new MalformedPacket('the cluster is encrypted, so this member needs its key (--key-file)');
  const values = valuesSoFar(bytes.subarray(1));
  if (bytes[0] === messageTypes.compressed) return values && readMessage(decompressed(bytes, maxStreamLength));
  if (bytes[0] === messageTypes.error && values?.[0]) throw new MalformedPacket(new Fields(values[0]).text('Error'));
  if (bytes[0] !== messageTypes.pushPull) throw new MalformedPacket('a stream that is no push/pull');
  if (!values || values.length === 0) return undefined;
  const header = new Fields(values[0]);
  const count = header.number('Nodes');
  const hasState = header.number('UserStateLen') > 0;
  // Serf's own state consists of two msgpack values: the message type, which is a number, and a map.
  if (values.length < 1 + count + (hasState ? 2 : 0)) return undefined;
  const state = new Fields(hasState ? values[count + 2] : {});
  return {
    isJoin: header.flag('Join'),
    members: values.slice(1, 1 + count).flatMap(readMember),
    memberTime: state.number('LTime'),
    eventTime: state.number('EventLTime'),
    events: state
      .maps('Events')
      .flatMap((slot) => slot.maps('Events').flatMap((event) => decodeEvent(slot.number('LTime'), event) ?? [])),
  };
}

function readMember(value: unknown): PushPull['members'] {
  const fields = new Fields(value);
  const status = statuses[fields.number('State')];
  if (!status) throw new MalformedPacket('State is not 0 to 3');
  const incarnation = fields.number('Incarnation', 2 ** 32 - 1);
  const contact = decodeContact(fields);
  return contact ? [{ name: fields.text('Name'), status, incarnation, contact }] : [];
}

/** Returns undefined if the last value is incomplete. */
function valuesSoFar(bytes: Uint8Array): unknown[] | undefined {
  try {
    return decodeValues(bytes);
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

/** Encrypts a message. The type and the length come first, in clear text. */
function encryptStream(message: Uint8Array, key: Uint8Array): Uint8Array {
  const header = Buffer.alloc(encryptedHeader);
  header[0] = messageTypes.encrypted;
  header.writeUInt32BE(message.length + 29, 1);
  return Buffer.concat([header, encrypt(message, key, header)]);
}

function decryptStream(bytes: Uint8Array, key: Uint8Array): Uint8Array | undefined {
  if (bytes[0] !== messageTypes.encrypted)
    throw new MalformedPacket('the cluster is not encrypted, but this member has a key');
  if (bytes.length < encryptedHeader) return undefined;
  const header = Buffer.from(bytes.subarray(0, encryptedHeader));
  const length = header.readUInt32BE(1);
  if (length > maxStreamLength) throw new MalformedPacket(`more than ${maxStreamLength} bytes`);
  if (bytes.length < encryptedHeader + length) return undefined;
  return decrypt(bytes.subarray(encryptedHeader, encryptedHeader + length), key, header);
}
