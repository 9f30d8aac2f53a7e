/** Tests that frames are complete however the network splits them, and that frames above the limit are refused. */
import { expect, test } from 'vitest';
import { FrameReader, frameOf, OversizedFrame } from './frames.ts';

const texts = ['', 'a', '{"ünï":"漢"}', 'x'.repeat(70_000)];

test.each([1, 2, 3, 5, 1_000, 1_000_000])('in pieces of %i bytes', (size) => {
  const bytes = Buffer.concat(texts.map(frameOf));
  const reader = new FrameReader(100_000);
  const frames: string[] = [];
  for (let at = 0; at < bytes.length; at += size)
    frames.push(...Array.from(reader.frames(bytes.subarray(at, at + size)), String));
  expect(frames).toEqual(texts);
});

test('a frame above the limit is refused before all of it has arrived', () => {
  expect(() => [...new FrameReader(10).frames(frameOf('x'.repeat(11)).subarray(0, 4))]).toThrow(OversizedFrame);
});
