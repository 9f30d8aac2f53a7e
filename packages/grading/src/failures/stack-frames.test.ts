import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { stackFrames } from './stack-frames.ts';

const frame = fc.record({
  name: fc.constantFrom('', 'onTimer', 'module code'),
  place: fc
    .tuple(fc.constantFrom('file:///a/b.ts', 'file:///me@home/b.ts', 'http://127.0.0.1:80/a.js'), fc.nat(), fc.nat())
    .map((parts) => parts.join(':')),
});

test('the stacks of V8, Firefox and Safari give the same frames', async () => {
  const property = fc.property(fc.array(frame), (frames) => {
    const expected = frames.map(({ name, place }) => (name ? `at ${name} (${place})` : `at ${place}`));
    const others = frames.map(({ name, place }) => `${name}@${place}`);
    for (const lines of [
      ['Error: cannot load a@file:///a.ts:1:2', ...expected.map((line) => `    ${line}`)],
      [...others, ''],
      ['map@[native code]', ...others],
    ])
      expect(stackFrames(Object.assign(new Error('thrown'), { stack: lines.join('\n') }))).toEqual(expected);
  });
  await fc.assert(property, { seed: 1 });
});
