/** The one connection between a laptop and the board. Each line is a message in JSON, and an empty line is a ping. */
import type { Socket } from 'node:net';
import { StringDecoder } from 'node:string_decoder';

export const linkLimits = {
  /** A laptop that sleeps does not close its connection, so this time without a byte ends it. */
  silenceMs: 3_000,
  /** Fits 64 kB in Base64, which is the most that Node.js reads from a socket at once. A longer message ends the connection. */
  messageBytes: 100_000,
  /** What may wait for a receiver that does not read. More than this ends the connection. */
  unreadBytes: 4_000_000,
  /** What the board reads from one laptop. A short message counts as `minMessageCost` bytes. */
  bytesPerSecond: 500_000,
  minMessageCost: 1_000,
} as const;

const pingMs = 500;

interface LinkOptions<Incoming> {
  /** Returns undefined for an invalid line, which ends the connection. */
  parse(line: string): Incoming | undefined;
  onMessage(message: Incoming): void;
  /** Reading pauses while the other side is above this rate. */
  bytesPerSecond?: number;
}

/** Returns the function that sends a message. */
export function openLink<Incoming, Outgoing>(
  socket: Socket,
  { parse, onMessage, bytesPerSecond = Number.POSITIVE_INFINITY }: LinkOptions<Incoming>,
): (message: Outgoing) => void {
  const decoder = new StringDecoder();
  let rest = '';
  let budget = bytesPerSecond;

  const silence = setTimeout(() => socket.destroy(), linkLimits.silenceMs);
  const pings = setInterval(() => {
    write('\n');
    budget = Math.min(bytesPerSecond, budget + (bytesPerSecond * pingMs) / 1_000);
    if (socket.isPaused()) silence.refresh();
    if (budget > 0) socket.resume();
  }, pingMs);

  function write(text: string): void {
    if (socket.writableLength > linkLimits.unreadBytes) socket.destroy();
    else if (socket.writable) socket.write(text);
  }

  function read(bytes: Buffer): void {
    silence.refresh();
    const lines = (rest + decoder.write(bytes)).split('\n');
    rest = lines.pop() as string;
    if (rest.length > linkLimits.messageBytes) socket.destroy();
    for (const line of lines) if (line !== '' && socket.writable) receive(line);
    budget -= Math.max(bytes.length, Math.max(1, lines.length) * linkLimits.minMessageCost);
    if (budget <= 0) socket.pause();
  }

  function receive(line: string): void {
    const message = line.length > linkLimits.messageBytes ? undefined : parse(line);
    if (message === undefined) socket.destroy();
    else onMessage(message);
  }

  socket.setNoDelay().on('data', read);
  socket.on('error', () => {}).on('end', () => socket.destroy());
  socket.on('close', () => [pings, silence].map(clearTimeout));
  return (message) => write(`${JSON.stringify(message)}\n`);
}
