/** Tests frames in a TCP stream that is cut at any byte. */

import { FrameReader, OversizedFrame } from '@weekend/client/internal/frames';
import { expect, test } from 'vitest';
import { emptyFrame, framesOf } from './frames.ts';

const texts = ['{"kind":"a"}', '', 'ü and 漢字', 'x'.repeat(300)];
const stream = framesOf(texts);

function readIn(pieces: readonly Buffer[], reader = new FrameReader(1024)): string[] {
  return pieces.flatMap((piece) => [...reader.frames(piece)].map(String));
}

test('frames are complete, wherever the stream is cut', () => {
  for (let cut = 0; cut <= stream.length; cut++)
    expect(readIn([stream.subarray(0, cut), stream.subarray(cut)])).toEqual(texts);
});

test('frames are complete when they arrive byte by byte', () => {
  expect(readIn([...stream].map((byte) => Buffer.from([byte])))).toEqual(texts);
});

test('a frame above the limit is refused as soon as its length is known', () => {
  const reader = new FrameReader(16);
  const announced = Buffer.from([0xff, 0xff, 0xff, 0xff]);
  expect(() => readIn([announced], reader)).toThrow(OversizedFrame);
  expect(() => readIn([announced.subarray(0, 2), announced.subarray(2)], new FrameReader(16))).toThrow(OversizedFrame);
});

test('a frame of exactly the limit is accepted', () => {
  expect(readIn([framesOf(['x'.repeat(16)])], new FrameReader(16))).toEqual(['x'.repeat(16)]);
});

test('a reader knows whether a frame is incomplete', () => {
  const reader = new FrameReader(1024);
  readIn([stream.subarray(0, 3)], reader);
  expect(reader.hasPartialFrame).toBe(true);
  readIn([stream.subarray(3)], reader);
  expect(reader.hasPartialFrame).toBe(false);
  readIn([emptyFrame], reader);
  expect(reader.hasPartialFrame).toBe(false);
});
