/** Checks and finds free ports on the loopback address. */
import { createSocket, type Socket } from 'node:dgram';
import { connect, createServer } from 'node:net';

/** Lies below the range from which systems choose ports automatically, so a port stays free until the caller uses it. */
export const portRange = { lowest: 20_000, highest: 32_000 };

/** The range is divided into blocks of this many ports. A process reserves a block by holding its first port for UDP. */
const blockSize = 24;

/**
 * Returns the first of `count` consecutive ports that are free for TCP and UDP. Throws if it finds none. Their block stays
 * reserved until this process ends, so that no other search returns it before the caller has opened the ports.
 */
export async function freePort(count = 1): Promise<number> {
  const { lowest, highest } = portRange;
  for (let attempts = 0; attempts < 200; attempts++) {
    const block = lowest + blockSize * Math.floor((Math.random() * (highest - lowest - count)) / blockSize);
    const reservation = await bindUdp(block);
    if (typeof reservation === 'string') continue;
    const ports = Array.from({ length: count }, (_, i) => block + 1 + i);
    if ((await areFree(ports)) && (await Promise.all(ports.map(isFreeForUdp))).every(Boolean)) return block + 1;
    reservation.close();
  }
  throw new Error(`Cannot find ${count} consecutive free ports from ${lowest} to ${highest}`);
}

export const areFree = async (ports: readonly number[]): Promise<boolean> =>
  (await Promise.all(ports.map(checkPort))).every((problem) => problem === undefined);

/** Returns the system's error code if the TCP port cannot be opened, otherwise `undefined`. */
export async function checkPort(port: number): Promise<string | undefined> {
  // macOS lets a program listen on 127.0.0.1 while another one listens on the same port of all addresses.
  if (process.platform === 'darwin' && (await acceptsConnections(port))) return 'EADDRINUSE';
  return tryToListen(port);
}

const acceptsConnections = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = connect({ port, host: '127.0.0.1', signal: AbortSignal.timeout(1000) });
    socket.on('error', () => resolve(false));
    socket.once('connect', () => {
      socket.destroy();
      resolve(true);
    });
  });

const tryToListen = (port: number): Promise<string | undefined> =>
  new Promise((resolve) => {
    const server = createServer();
    server.once('error', (error: NodeJS.ErrnoException) => resolve(error.code ?? error.message));
    server.listen({ port, host: '127.0.0.1', exclusive: true }, () => server.close(() => resolve(undefined)));
  });

export const isFreeForUdp = async (port: number): Promise<boolean> => (await checkUdpPort(port)) === undefined;

/** Returns the system's error code if the UDP port cannot be opened, otherwise `undefined`. */
export async function checkUdpPort(port: number): Promise<string | undefined> {
  const socket = await bindUdp(port);
  if (typeof socket === 'string') return socket;
  await socket[Symbol.asyncDispose]();
  return undefined;
}

/** Returns a socket that does not keep the process alive, or the system's error code. */
const bindUdp = (port: number): Promise<Socket | string> =>
  new Promise((resolve) => {
    const socket = createSocket('udp4');
    socket.once('error', (error: NodeJS.ErrnoException) => socket.close(() => resolve(error.code ?? error.message)));
    socket.bind(port, '127.0.0.1', () => resolve(socket.unref()));
  });
