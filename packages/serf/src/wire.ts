/**
 * memberlist's messages (protocol 2) as plain objects, and Serf's messages inside them. The first byte is the type,
 * followed by one map. Messages that this node does not need are `other`.
 */
import type { Coordinate } from '@weekend/gossip';
import type { HostPort } from '@weekend/process';
import { decodeEvent, encodeEvent } from './event-fields.ts';
import { decodeValues, encodeFields, encodeFloats, Fields } from './fields.ts';
import { ipBytes, ipText } from './ip-address.ts';
import { MalformedPacket } from './malformed-packet.ts';

export const messageTypes = {
  ping: 0,
  indirectPing: 1,
  ack: 2,
  suspect: 3,
  alive: 4,
  dead: 5,
  pushPull: 6,
  compound: 7,
  user: 8,
  compressed: 9,
  encrypted: 10,
  checksum: 12,
  error: 13,
} as const;

const serfTypes = { leaveIntent: 0, joinIntent: 1, pushPull: 2, event: 3 } as const;

/** The address of a member, its tags and its versions. */
export interface Contact extends HostPort {
  meta: Uint8Array;
  versions: Uint8Array;
}

export type WireMessage =
  | { kind: 'ping'; sequence: number; target: string; from?: { name: string; at: HostPort } }
  | { kind: 'indirect-ping'; sequence: number; target: string; at: HostPort; from?: { name: string; at: HostPort } }
  | { kind: 'ack'; sequence: number; coordinate?: Coordinate }
  | { kind: 'suspect' | 'dead'; member: string; incarnation: number; from: string }
  | { kind: 'alive'; member: string; incarnation: number; contact: Contact }
  | { kind: 'leave-intent' | 'join-intent'; time: number; member: string }
  | { kind: 'event'; time: number; name: string; payload: string }
  | { kind: 'other'; type: number };

const maxSequence = 2 ** 32 - 1;

export function decodeMessage(bytes: Uint8Array): WireMessage {
  const [type = -1] = bytes;
  switch (type) {
    case messageTypes.ping: {
      const fields = fieldsAfter(bytes, 1);
      return { kind: 'ping', sequence: fields.number('SeqNo', maxSequence), target: fields.text('Node') };
    }
    case messageTypes.indirectPing: {
      const fields = fieldsAfter(bytes, 1);
      const host = ipText(fields.bytes('Target'));
      if (!host) return { kind: 'other', type };
      const at = { host, port: fields.number('Port', 65_535) };
      return { kind: 'indirect-ping', sequence: fields.number('SeqNo', maxSequence), target: fields.text('Node'), at };
    }
    case messageTypes.ack: {
      const fields = fieldsAfter(bytes, 1);
      return {
        kind: 'ack',
        sequence: fields.number('SeqNo', maxSequence),
        ...decodeCoordinate(fields.bytes('Payload')),
      };
    }
    case messageTypes.suspect:
    case messageTypes.dead: {
      const fields = fieldsAfter(bytes, 1);
      return {
        kind: type === messageTypes.dead ? 'dead' : 'suspect',
        member: fields.text('Node'),
        incarnation: fields.number('Incarnation', maxSequence),
        from: fields.text('From'),
      };
    }
    case messageTypes.alive: {
      const fields = fieldsAfter(bytes, 1);
      const incarnation = fields.number('Incarnation', maxSequence);
      const contact = decodeContact(fields);
      return contact ? { kind: 'alive', member: fields.text('Node'), incarnation, contact } : { kind: 'other', type };
    }
    case messageTypes.user:
      return decodeSerfMessage(bytes);
    default:
      return { kind: 'other', type };
  }
}

function decodeSerfMessage(bytes: Uint8Array): WireMessage {
  const type = bytes[1] ?? -1;
  switch (type) {
    case serfTypes.leaveIntent:
    case serfTypes.joinIntent: {
      const fields = fieldsAfter(bytes, 2);
      const kind = type === serfTypes.joinIntent ? 'join-intent' : 'leave-intent';
      return { kind, time: fields.number('LTime'), member: fields.text('Node') };
    }
    case serfTypes.event: {
      const fields = fieldsAfter(bytes, 2);
      return decodeEvent(fields.number('LTime'), fields) ?? { kind: 'other', type };
    }
    default:
      return { kind: 'other', type };
  }
}

export function encodeMessage(message: Exclude<WireMessage, { kind: 'other' }>): Uint8Array {
  switch (message.kind) {
    case 'ping':
      return typed(messageTypes.ping, {
        SeqNo: message.sequence,
        Node: message.target,
        ...source(message.from),
      });
    case 'indirect-ping':
      return typed(messageTypes.indirectPing, {
        SeqNo: message.sequence,
        Node: message.target,
        Target: ipBytes(message.at.host),
        Port: message.at.port,
        Nack: false,
        ...source(message.from),
      });
    case 'ack':
      return typed(messageTypes.ack, {
        SeqNo: message.sequence,
        Payload: message.coordinate ? encodeCoordinate(message.coordinate) : null,
      });
    case 'suspect':
    case 'dead':
      return typed(messageTypes[message.kind], {
        Incarnation: message.incarnation,
        Node: message.member,
        From: message.from,
      });
    case 'alive':
      return typed(messageTypes.alive, {
        Incarnation: message.incarnation,
        Node: message.member,
        ...encodeContact(message.contact),
      });
    case 'leave-intent':
      return serfMessage(serfTypes.leaveIntent, { LTime: message.time, Node: message.member, Prune: false });
    case 'join-intent':
      return serfMessage(serfTypes.joinIntent, { LTime: message.time, Node: message.member });
    case 'event':
      return serfMessage(serfTypes.event, { LTime: message.time, ...encodeEvent(message), CC: false });
    default:
      return message satisfies never;
  }
}

export const encodeContact = ({ host, port, meta, versions }: Contact): Record<string, unknown> => ({
  Addr: ipBytes(host),
  Port: port,
  Meta: meta,
  Vsn: versions,
});

/** Returns undefined for a member with an IPv6 address, which this member cannot reach. */
export function decodeContact(fields: Fields): Contact | undefined {
  const versions = fields.bytes('Vsn');
  if (versions.length !== 6) throw new MalformedPacket('Vsn does not have 6 bytes');
  const port = fields.number('Port', 65_535);
  const host = ipText(fields.bytes('Addr'));
  if (!host) return undefined;
  return {
    host,
    port,
    meta: Uint8Array.from(fields.bytes('Meta')),
    versions: Uint8Array.from(versions),
  };
}

/** The version of Serf's coordinate format, which comes before the coordinate. */
const coordinateVersion = 1;

function encodeCoordinate({ vector, error, adjustment, height }: Coordinate): Uint8Array {
  return withType(
    [coordinateVersion],
    encodeFloats({ Vec: vector, Error: error, Adjustment: adjustment, Height: height }),
  );
}

/** As in Serf, an ack with an invalid coordinate still proves that its sender is alive. Only the coordinate is dropped. */
function decodeCoordinate(payload: Uint8Array): { coordinate?: Coordinate } {
  if (payload[0] !== coordinateVersion) return {};
  try {
    const fields = fieldsAfter(payload, 1);
    const [error, adjustment, height] = [fields.float('Error'), fields.float('Adjustment'), fields.float('Height')];
    return { coordinate: { vector: fields.floats('Vec'), error, adjustment, height } };
  } catch {
    return {};
  }
}

/** Reads the map after the type. */
function fieldsAfter(bytes: Uint8Array, typeLength: number): Fields {
  const [value] = decodeValues(bytes.subarray(typeLength));
  return new Fields(value);
}

const source = (from: { name: string; at: HostPort } | undefined): Record<string, unknown> =>
  from ? { SourceAddr: ipBytes(from.at.host), SourcePort: from.at.port, SourceNode: from.name } : {};

const typed = (type: number, fields: Record<string, unknown>): Uint8Array => withType([type], encodeFields(fields));

const serfMessage = (type: number, fields: Record<string, unknown>): Uint8Array =>
  withType([messageTypes.user, type], encodeFields(fields));

const withType = (type: readonly number[], rest: Uint8Array): Uint8Array => Uint8Array.of(...type, ...rest);
