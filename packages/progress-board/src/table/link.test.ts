/** Tests the limits of a link with a fake clock and a stream in place of the socket. */
import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { linkLimits, openLink } from './link.ts';

beforeEach(() => void vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'setTimeout', 'clearTimeout'] }));
afterEach(() => void vi.useRealTimers());

/** The other side never reads. */
function open() {
  const socket = Object.assign(new Duplex({ read() {}, write() {} }), { setNoDelay: () => socket as Duplex });
  const received: string[] = [];
  const onMessage = (line: string) => void received.push(line);
  const send = openLink<string, string>(socket as Socket, {
    parse: (line) => line,
    onMessage,
    bytesPerSecond: linkLimits.bytesPerSecond,
  });
  return { socket, received, send };
}

test('reads a flood at 500 messages per second', async () => {
  const { socket, received } = open();
  for (let i = 0; i < 5_000; i++) socket.push('flood\n');
  await vi.advanceTimersByTimeAsync(0);
  expect(received).toHaveLength(500);
  for (let i = 0; i < 8; i++) await vi.advanceTimersByTimeAsync(500);
  expect([received.length, socket.destroyed]).toEqual([2_500, false]);
});

test('ends the connection to a side that never reads', () => {
  const { socket, send } = open();
  const fill = (count: number) => Array.from({ length: count }, () => send('x'.repeat(100_000)));
  fill(39);
  expect(socket.destroyed).toBe(false);
  fill(2);
  expect(socket.destroyed).toBe(true);
});

test('joins a character that arrives in two parts, and ends the connection after silence', async () => {
  const { socket, received } = open();
  for (const byte of Buffer.from('\n千尋\n')) socket.push(Buffer.of(byte));
  await vi.advanceTimersByTimeAsync(linkLimits.silenceMs - 1);
  expect([received, socket.destroyed]).toEqual([['千尋'], false]);
  await vi.advanceTimersByTimeAsync(1);
  expect(socket.destroyed).toBe(true);
});
