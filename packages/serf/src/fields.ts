/**
 * Reads and writes msgpack maps as Go's memberlist does. The keys are Go's field names. Strings and bytes have the same
 * type, so `rawStrings` reads both as bytes: an IP address that is read as text would be corrupted.
 */
import { decodeMulti, encode } from '@msgpack/msgpack';
import { MalformedPacket } from './malformed-packet.ts';

const maxLength = 2 ** 20;
const decoding = {
  rawStrings: true,
  maxStrLength: maxLength,
  maxBinLength: maxLength,
  maxArrayLength: maxLength,
  maxMapLength: maxLength,
};

/** Returns the values in `bytes`, one after another. Throws `RangeError` if the last one is incomplete. */
export const decodeValues = (bytes: Uint8Array): unknown[] => [...decodeMulti(bytes, decoding)];

/** Coordinates must stay floating-point numbers, even if they are whole. */
export const encodeFloats = (value: Record<string, unknown>): Uint8Array =>
  encode(value, { forceIntegerToFloat: true });

export const encodeFields = (value: Record<string, unknown>): Uint8Array => encode(value);

const utf8 = new TextDecoder('utf-8', { fatal: true });

/** The fields of one map. Each getter checks the type. */
export class Fields {
  readonly #fields: Record<string, unknown>;

  constructor(value: unknown) {
    if (typeof value !== 'object' || value === null || Array.isArray(value) || value instanceof Uint8Array)
      throw new MalformedPacket('expected a map');
    this.#fields = value as Record<string, unknown>;
  }

  /** Returns a whole number, 0 if the field is missing, as in Go. */
  number(name: string, max = Number.MAX_SAFE_INTEGER): number {
    const value = this.#get(name) ?? 0;
    if (typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= max) return value;
    throw new MalformedPacket(`${name} is not a whole number from 0 to ${max}`);
  }

  float(name: string): number {
    const value = this.#get(name) ?? 0;
    if (typeof value === 'number' && Number.isFinite(value)) return value;
    throw new MalformedPacket(`${name} is not a finite number`);
  }

  floats(name: string): number[] {
    const value = this.#get(name);
    if (Array.isArray(value) && value.every((item) => Number.isFinite(item))) return value;
    throw new MalformedPacket(`${name} is not a list of finite numbers`);
  }

  /** Returns the maps in a list, without its empty slots. */
  maps(name: string): Fields[] {
    const value = this.#get(name) ?? [];
    if (Array.isArray(value)) return value.filter((item) => item !== null).map((item) => new Fields(item));
    throw new MalformedPacket(`${name} is not a list`);
  }

  flag(name: string): boolean {
    return this.#get(name) === true;
  }

  bytes(name: string): Uint8Array {
    const value = this.#get(name) ?? new Uint8Array();
    if (value instanceof Uint8Array) return value;
    throw new MalformedPacket(`${name} is not a string`);
  }

  text(name: string): string {
    try {
      return utf8.decode(this.bytes(name));
    } catch (error) {
      throw error instanceof MalformedPacket ? error : new MalformedPacket(`${name} is not valid UTF-8`);
    }
  }

  #get(name: string): unknown {
    return Object.hasOwn(this.#fields, name) ? this.#fields[name] : undefined;
  }
}
