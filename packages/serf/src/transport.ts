/** memberlist's transport: one UDP socket for packets, and TCP connections on the same port for push/pull. */

import { createSocket, type Socket as UdpSocket } from 'node:dgram';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { describeSystemError, formatHostPort, type HostPort, StartError } from '@weekend/process';
import { MalformedPacket } from './malformed-packet.ts';
import { decodePacket, encodePackets } from './packets.ts';
import { decodePushPull, encodePushPull, encodeRefusal, type PushPull } from './push-pull.ts';
import { encodeMessage, type WireMessage } from './wire.ts';

export interface Receiver {
  onPacket(from: HostPort, parts: WireMessage[]): void;
  /** A member sent its state. `reply` sends this node's state back. */
  onPushPull(state: PushPull, reply: (state: PushPull) => void): void;
}

const streamTimeout = 10_000;
const maxConnections = 64;

export class Transport {
  readonly #key: Uint8Array | undefined;
  #receiver: Receiver | undefined;
  readonly #udp: UdpSocket = createSocket('udp4');
  readonly #tcp: Server;
  readonly #connections = new Set<Socket>();

  constructor(key: Uint8Array | undefined) {
    this.#key = key;
    this.#tcp = createServer((socket) => this.#accept(socket));
    this.#tcp.maxConnections = maxConnections;
    this.#udp.on('message', (packet, { address, port }) => this.#receive(packet, { host: address, port }));
  }

  /**
   * Opens both sockets. Returns the address with the port in use, because port 0 means any free port. Throws
   * `StartError` if the address is in use.
   */
  async listen({ host, port }: HostPort): Promise<HostPort> {
    const at = { host, port: await listening(this.#tcp.listen(port, host), { host, port }) };
    try {
      await listening(this.#udp.bind(at.port, host), at);
    } catch (error) {
      this.#tcp.close();
      throw error;
    }
    return at;
  }

  /** Sets the receiver of all later messages. Earlier messages are lost. */
  deliverTo(receiver: Receiver): void {
    this.#receiver = receiver;
  }

  send(to: HostPort, parts: readonly Exclude<WireMessage, { kind: 'other' }>[]): void {
    if (to.port === 0) return;
    // Ignores errors, because a packet that cannot be sent counts as lost.
    for (const packet of encodePackets(parts.map(encodeMessage), this.#key))
      this.#udp.send(packet, to.port, to.host, () => {});
  }

  /** Exchanges state with a member. Returns its state. */
  async pushPull(to: HostPort, state: PushPull): Promise<PushPull> {
    const socket = connect(to.port, to.host);
    const reply = this.#read(socket);
    socket.write(encodePushPull(state, this.#key));
    return reply.finally(() => socket.destroy());
  }

  close(): void {
    this.#udp.close();
    this.#tcp.close();
    for (const socket of this.#connections) socket.destroy();
  }

  #receive(packet: Uint8Array, from: HostPort): void {
    try {
      this.#receiver?.onPacket(from, decodePacket(packet, this.#key));
    } catch {
      // Ignores an invalid packet, as if it were lost.
    }
  }

  async #accept(socket: Socket): Promise<void> {
    try {
      const state = await this.#read(socket);
      this.#receiver?.onPushPull(state, (own) => socket.end(encodePushPull(own, this.#key)));
    } catch (error) {
      socket.end(encodeRefusal((error as Error).message, this.#key), () => socket.destroy());
    }
  }

  #read(socket: Socket): Promise<PushPull> {
    this.#connections.add(socket);
    socket.setTimeout(streamTimeout, () => socket.destroy(new Error('no reply')));
    return new Promise((resolve, reject) => {
      let received: Uint8Array = new Uint8Array();
      socket.on('data', (chunk: Uint8Array) => {
        received = Buffer.concat([received, chunk]);
        try {
          const state = decodePushPull(received, this.#key);
          if (state) resolve(state);
        } catch (error) {
          socket.pause();
          reject(error);
        }
      });
      socket.on('error', reject);
      socket.on('close', () => {
        this.#connections.delete(socket);
        reject(new MalformedPacket('the stream ended too early'));
      });
    });
  }
}

async function listening(server: Server | UdpSocket, at: HostPort): Promise<number> {
  await once(server, 'listening').catch((error: Error) => {
    throw new StartError(`Cannot start on ${formatHostPort(at)}: ${describeSystemError(error)}`);
  });
  server.on('error', () => {});
  return (server.address() as AddressInfo).port;
}
