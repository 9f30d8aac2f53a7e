/** Converts IP addresses to the bytes that Go writes: 4 bytes, or 16 with an IPv4 address at the end. Supports only IPv4. */
import { isIPv4 } from 'node:net';
import { MalformedPacket } from './malformed-packet.ts';

/** Returns undefined for an IPv6 address. */
export function ipText(bytes: Uint8Array): string | undefined {
  const isMapped =
    bytes.length === 16 && bytes.subarray(0, 10).every((byte) => byte === 0) && bytes[10] === 255 && bytes[11] === 255;
  if (bytes.length !== 4 && bytes.length !== 16) throw new MalformedPacket('expected an IP address');
  return bytes.length === 4 || isMapped ? bytes.subarray(-4).join('.') : undefined;
}

export function ipBytes(host: string): Uint8Array {
  if (!isIPv4(host)) throw new TypeError(`Cannot write ${host}: expected an IPv4 address`);
  return Uint8Array.from(host.split('.'), Number);
}
