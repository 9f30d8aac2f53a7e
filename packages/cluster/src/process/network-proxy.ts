/**
 * A proxy between the node processes that can simulate a partition. Each pair of nodes has its own port, which forwards all
 * data or, during a partition, none. As in a real network, connections stay open and data waits: it arrives after the partition
 * or never. Gossip's UDP packets use the same ports, and are lost during a partition. The nodes do not know about the proxy.
 */
import { createSocket, type Socket as UdpSocket } from 'node:dgram';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import type { ClusterConfig } from '../config/cluster-config.ts';

export interface NetworkProxy {
  /** The groups of the current partition. */
  groups: readonly (readonly string[])[];
  /** Opens the ports. Must be called before `addressOf`. */
  open(): Promise<void>;
  /** Returns the address at which `from` reaches `to`. */
  addressOf(from: string, to: string): string;
  /** Sets the partition: each node reaches only the nodes of its own group. Nodes without a group form a group of their own. */
  cut(groups: readonly (readonly string[])[]): void;
  close(): void;
}

const host = '127.0.0.1';

interface ProxyLink {
  from: string;
  to: string;
  /** The receiver's real port. */
  port: number;
  server: Server;
  udp?: UdpSocket;
  /** The two sockets of each connection: from the sender, and to the receiver. */
  pairs: Set<[Socket, Socket]>;
  isCut: boolean;
}

export function createNetworkProxy({ nodes, lineup }: ClusterConfig): NetworkProxy {
  const links: ProxyLink[] = nodes.flatMap(({ id: from }) =>
    nodes
      .filter(({ id }) => id !== from)
      .map(({ id: to, raft }) => {
        const server = createServer({ noDelay: true, pauseOnConnect: true }, (incoming) =>
          connectThrough(link, incoming, raft),
        );
        const link: ProxyLink = { from, to, port: raft, server, pairs: new Set(), isCut: false };
        return link;
      }),
  );

  return {
    groups: [],

    async open() {
      for (const link of links) await openLink(link, lineup.gossip !== undefined);
    },

    addressOf(from, to) {
      const link = links.find((each) => each.from === from && each.to === to);
      // A node does not connect to itself, so the proxy has no port for this pair. Returns the node's real address.
      if (!link) return `${host}:${nodes.find(({ id }) => id === to)?.raft}`;
      return `${host}:${(link.server.address() as AddressInfo).port}`;
    },

    cut(groups) {
      this.groups = groups;
      const groupOf = (id: string) => groups.findIndex((group) => group.includes(id));
      for (const link of links) setCut(link, groupOf(link.from) !== groupOf(link.to));
    },

    close() {
      for (const { server, udp, pairs } of links) {
        if (server.listening) udp?.close();
        server.close();
        for (const socket of [...pairs].flat()) socket.destroy();
      }
    },
  };
}

async function openLink(link: ProxyLink, hasGossip: boolean): Promise<void> {
  await once(link.server.listen({ port: 0, host, exclusive: true }), 'listening');
  if (!hasGossip) return;
  const udp = createSocket('udp4', (packet) => {
    if (!link.isCut) udp.send(packet, link.port, host, () => {});
  });
  try {
    const listening = once(udp, 'listening');
    udp.bind((link.server.address() as AddressInfo).port, host);
    await listening;
    link.udp = udp;
  } catch (error) {
    udp.close();
    if ((error as NodeJS.ErrnoException).code !== 'EADDRINUSE') throw error;
    // The port was free only for TCP.
    await once(link.server.close(), 'close');
    await openLink(link, hasGossip);
  }
}

function connectThrough(link: ProxyLink, incoming: Socket, port: number): void {
  const outgoing = connect({ port, host, noDelay: true });
  const sockets: [Socket, Socket] = [incoming, outgoing];
  link.pairs.add(sockets);
  const end = () => {
    link.pairs.delete(sockets);
    incoming.destroy();
    outgoing.destroy();
  };
  for (const [source, destination] of [sockets, [outgoing, incoming] as const]) {
    source.on('data', (bytes) => {
      if (!destination.write(bytes)) source.pause();
    });
    source.on('drain', () => {
      if (!link.isCut) destination.resume();
    });
    // Every error is followed by `close`, which closes both sockets.
    source.on('error', () => {});
    source.on('close', end);
  }
  // During a partition, nothing passes, not even the information that the other node is down.
  if (link.isCut) outgoing.pause();
  else incoming.resume();
}

function setCut(link: ProxyLink, isCut: boolean): void {
  if (link.isCut === isCut) return;
  link.isCut = isCut;
  for (const sockets of link.pairs)
    for (const socket of sockets)
      if (isCut) socket.pause();
      else socket.resume();
}
