/** Checks and finds free ports on the loopback address. */
import { createSocket } from 'node:dgram';
import { createServer } from 'node:net';

/** Lies below the range from which systems choose ports automatically, so a port stays free until the caller uses it. */
export const portRange = { lowest: 20_000, highest: 32_000 };

/** Where the next search starts. It only moves on, so that two searches of one process find different ports. */
let offset = Math.floor(Math.random() * (portRange.highest - portRange.lowest));

/** Returns the first of `count` consecutive ports that are free for TCP and UDP. Throws if it finds none. */
export async function freePort(count = 1): Promise<number> {
  const { lowest, highest } = portRange;
  for (let attempts = 0; attempts < 200; attempts++) {
    if (lowest + offset + count > highest) offset = 0;
    const first = lowest + offset;
    offset += count;
    const ports = Array.from({ length: count }, (_, i) => first + i);
    if ((await areFree(ports)) && (await Promise.all(ports.map(isFreeForUdp))).every(Boolean)) return first;
  }
  throw new Error(`Cannot find ${count} consecutive free ports from ${lowest} to ${highest}`);
}

export const areFree = async (ports: readonly number[]): Promise<boolean> =>
  (await Promise.all(ports.map(checkPort))).every((problem) => problem === undefined);

/** Returns the system's error code if the TCP port cannot be opened, otherwise `undefined`. */
export const checkPort = (port: number): Promise<string | undefined> =>
  new Promise((resolve) => {
    const server = createServer();
    server.once('error', (error: NodeJS.ErrnoException) => resolve(error.code ?? error.message));
    server.listen({ port, host: '127.0.0.1', exclusive: true }, () => server.close(() => resolve(undefined)));
  });

const isFreeForUdp = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = createSocket('udp4');
    socket.once('error', () => socket.close(() => resolve(false)));
    socket.bind(port, '127.0.0.1', () => socket.close(() => resolve(true)));
  });
