/** Sends and receives the UDP packets of gossip. A packet is an HMAC, followed by JSON. */
import { createHmac, hkdfSync, timingSafeEqual } from 'node:crypto';
import { createSocket, type Socket } from 'node:dgram';
import { once } from 'node:events';
import { isIPv4, isIPv6 } from 'node:net';
import { promisify } from 'node:util';
import type { Coordinate, Message } from '@weekend/gossip';
import { describeSystemError, formatHostPort, type HostPort, lookUpHost, StartError } from '@weekend/process';

export interface Packet {
  from: string;
  to: string;
  message: Message;
  /** The sender's coordinate. */
  coordinate?: Coordinate | undefined;
}

const macLength = 32;

/** macOS refuses a packet that is larger than this buffer, and a push/pull is one packet. */
const sendBufferSize = 2 ** 18;

export class GossipSocket {
  /** The IP address and port of each node. */
  readonly addresses = new Map<string, HostPort>();
  readonly #key: Uint8Array;
  #socket: Socket | undefined;
  #isIPv6 = false;

  constructor(clusterKey: string) {
    this.#key = new Uint8Array(hkdfSync('sha256', clusterKey, '', 'gossip', 32));
  }

  /** Ignores packets that were not signed with the cluster's key. Throws `StartError` if the address is in use. */
  async listen(at: HostPort, onPacket: (packet: Packet) => void): Promise<void> {
    this.#isIPv6 = isIPv6(at.host);
    const socket = createSocket({ type: this.#isIPv6 ? 'udp6' : 'udp4', sendBufferSize });
    // A packet that cannot be sent counts as lost.
    socket.on('error', () => {});
    socket.on('message', (bytes) => {
      const body = bytes.subarray(macLength);
      if (body.length > 0 && timingSafeEqual(bytes.subarray(0, macLength), this.#sign(body)))
        onPacket(JSON.parse(body.toString()));
    });
    const listening = once(socket, 'listening');
    socket.bind(at.port, at.host);
    await listening.catch((error) => {
      socket.close();
      throw new StartError(`Cannot start gossip on ${formatHostPort(at)} (UDP): ${describeSystemError(error)}`);
    });
    this.#socket = socket;
  }

  /** Looks up the IP address of a node. Keeps the old one if that fails. */
  async resolve(name: string, { host, port }: HostPort): Promise<void> {
    const found = await promisify(lookUpHost)(host, { family: this.#isIPv6 ? 0 : 4 }).catch(() => undefined);
    if (typeof found === 'string') this.addresses.set(name, { host: found, port });
  }

  send(packet: Packet): void {
    const at = this.addresses.get(packet.to);
    if (!at?.port) return;
    const body = Buffer.from(JSON.stringify(packet));
    this.#socket?.send(
      [this.#sign(body), body],
      at.port,
      this.#isIPv6 && isIPv4(at.host) ? `::ffff:${at.host}` : at.host,
    );
  }

  close(): void {
    this.#socket?.close();
    this.#socket = undefined;
  }

  #sign(body: Uint8Array): Buffer {
    return createHmac('sha256', this.#key).update(body).digest();
  }
}
