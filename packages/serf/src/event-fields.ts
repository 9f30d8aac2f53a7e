/**
 * Converts the fields of an event. Its payload is bytes in Serf and a string in stage 09. If the bytes are not UTF-8, each
 * byte above 127 becomes a lone surrogate (as in Python's PEP 383), so that a member passes the event on unchanged.
 */
import { isUtf8 } from 'node:buffer';
import type { EventUpdate } from '@weekend/gossip';
import { encodeFields, type Fields } from './fields.ts';

/** Serf's default limit for an encoded event, in bytes. */
export const maxEventSize = 512;

const firstSurrogate = 0xdc00;

type EventContent = Pick<EventUpdate, 'name' | 'payload'>;

/** Returns undefined if the name is not UTF-8, because such an event could not be passed on unchanged. */
export function decodeEvent(time: number, fields: Fields): EventUpdate | undefined {
  if (!isUtf8(fields.bytes('Name'))) return undefined;
  return { kind: 'event', time, name: toText(fields.bytes('Name')), payload: toText(fields.bytes('Payload')) };
}

export const encodeEvent = ({ name, payload }: EventContent): Record<string, unknown> => ({
  Name: name,
  Payload: toBytes(payload),
});

/** Returns the size of an event's message in bytes, with its type and its field names. */
export const eventSize = (event: EventContent): number =>
  1 + encodeFields({ LTime: 0, ...encodeEvent(event), CC: false }).length;

function toText(bytes: Uint8Array): string {
  if (isUtf8(bytes)) return Buffer.from(bytes).toString();
  return Array.from(bytes, (byte) => String.fromCharCode(byte < 128 ? byte : firstSurrogate + byte)).join('');
}

/** `latin1` keeps the low byte of each character. */
const toBytes = (text: string): Uint8Array => Buffer.from(text, /\p{Surrogate}/u.test(text) ? 'latin1' : 'utf8');
