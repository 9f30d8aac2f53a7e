/** Tests the time limit for an unfinished frame. */
import type { Socket } from 'node:net';
import { PassThrough } from 'node:stream';
import { frameOf } from '@weekend/client/gateway';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { ClientConnection } from './client-connection.ts';
import type { Readers } from './reads/program-reads.ts';

beforeEach(() => vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

const frame = frameOf('{"requests":[]}');

function open() {
  const self = (): unknown => socket;
  const socket = Object.assign(new PassThrough(), { setNoDelay: self, setKeepAlive: self, setTimeout: self });
  const options = { ownId: 'n1', nodes: ['n1'], readers: {} as Readers, post() {}, onClose() {} };
  const connection = new ClientConnection(socket as unknown as Socket, options);
  function isOpenAfter(seconds: number): boolean {
    vi.advanceTimersByTime(1000 * seconds);
    return !socket.destroyed;
  }
  return { connection, isOpenAfter };
}

test('a frame may take 30 s, also if further bytes arrive', () => {
  const { connection, isOpenAfter } = open();
  connection.read(frame.subarray(0, 5));
  expect(isOpenAfter(29)).toBe(true);
  connection.read(frame.subarray(5, 6));
  expect(isOpenAfter(1)).toBe(false);
});

test('each frame has its own 30 s, and an idle connection stays open', () => {
  const { connection, isOpenAfter } = open();
  connection.read(frame.subarray(0, 5));
  expect(isOpenAfter(29)).toBe(true);
  connection.read(Buffer.concat([frame.subarray(5), frame.subarray(0, 5)]));
  expect(isOpenAfter(29)).toBe(true);
  connection.read(frame.subarray(5));
  expect(isOpenAfter(1_000)).toBe(true);
});

test('the time does not count while the node has paused the connection', () => {
  const { connection, isOpenAfter } = open();
  connection.read(frame.subarray(0, 5));
  connection.pause(true);
  expect(isOpenAfter(1_000)).toBe(true);
  connection.pause(false);
  expect([isOpenAfter(29), isOpenAfter(1)]).toEqual([true, false]);
});
