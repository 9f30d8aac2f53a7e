/** Carries the connections of a laptop's node through the link to the board. To the node, each peer is a port on loopback. */
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { linkLimits } from './link.ts';
import type { Packet } from './messages.ts';

const host = '127.0.0.1';
/** Two nodes need two connections. A few more exist while they reconnect. Further ones are ignored. */
const maxStreamsPerPeer = 16;

/** Sends a packet. Returns a promise if the caller must wait before it sends more. */
type SendPacket = (packet: Packet) => Promise<unknown> | undefined;

export class Tunnel {
  readonly #nodePort: number;
  readonly #send: SendPacket;
  /** The sockets by peer and by the id of their stream. */
  readonly #streams = new Map<string, Map<string, Socket>>();
  readonly #servers = new Map<string, Server>();

  constructor(nodePort: number, send: SendPacket) {
    this.#nodePort = nodePort;
    this.#send = send;
  }

  /** Returns the address on this computer that leads to the peer. */
  async addressOf(peer: string): Promise<string> {
    const server = this.#servers.get(peer) ?? createServer({ noDelay: true }, (socket) => this.#dial(peer, socket));
    this.#servers.set(peer, server);
    if (!server.listening) await once(server.listen(0, host), 'listening');
    return `${host}:${(server.address() as AddressInfo).port}`;
  }

  receive({ action, peer, stream, bytes }: Packet): void {
    const streams = this.#streamsOf(peer);
    const socket = streams.get(stream);
    // The sender cannot choose the port, so it reaches no other program of this computer.
    if (action === 'open' && !socket && streams.size < maxStreamsPerPeer)
      this.#carry(peer, stream, connect({ host, port: this.#nodePort, noDelay: true }));
    if (action === 'data') socket?.write(Buffer.from(bytes, 'base64'));
    if (action === 'close') socket?.destroySoon();
    if (socket && socket.writableLength > linkLimits.unreadBytes) socket.destroy();
  }

  /** Ends the connections to these peers. */
  reset(peers: Iterable<string> = this.#streams.keys()): void {
    for (const peer of peers) for (const socket of this.#streamsOf(peer).values()) socket.destroy();
  }

  close(): void {
    this.reset();
    for (const server of this.#servers.values()) server.close();
  }

  #dial(peer: string, socket: Socket): void {
    const stream = randomUUID().slice(0, 8);
    void this.#send({ kind: 'packet', action: 'open', peer, stream, bytes: '' });
    this.#carry(peer, stream, socket);
  }

  #carry(peer: string, stream: string, socket: Socket): void {
    this.#streamsOf(peer).set(stream, socket);
    socket.on('data', (bytes: Buffer) => {
      const drained = this.#send({ kind: 'packet', action: 'data', peer, stream, bytes: bytes.toString('base64') });
      if (drained === undefined) return;
      socket.pause();
      void drained.then(() => socket.resume());
    });
    socket.on('error', () => {});
    socket.on('close', () => {
      this.#streamsOf(peer).delete(stream);
      void this.#send({ kind: 'packet', action: 'close', peer, stream, bytes: '' });
    });
  }

  #streamsOf(peer: string): Map<string, Socket> {
    if (!this.#streams.has(peer)) this.#streams.set(peer, new Map());
    return this.#streams.get(peer) as Map<string, Socket>;
  }
}
