/** Tests that a packed message has the same content as its JSON, whatever data it contains. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { minLongText } from '../long-texts.ts';
import { routedText, splitRouted } from './client-address.ts';
import { framesOf } from './frames.ts';
import { jsonOf, pack, toPlainJson, unpackInto } from './packed-message.ts';

const bytes = String.fromCharCode(...Array.from({ length: 256 }, (_, i) => i)).repeat(minLongText / 256);

const name = fc.oneof(fc.constantFrom('__proto__', 'weekend/text', '0', '漢\0'), fc.string());
const { data } = fc.letrec((tie) => ({
  data: fc.oneof(
    { maxDepth: 3 },
    fc.constantFrom(bytes, `${bytes}!`, bytes.slice(1), `漢${bytes}`, null, 'ü😀\ud800\0', { 'weekend/text': [0, 1] }),
    fc.jsonValue({ maxDepth: 1 }),
    fc.array(tie('data'), { maxLength: 3 }),
    fc.dictionary(name, tie('data'), { maxKeys: 3 }),
  ),
}));

test('a peer reads the same message, whether it is packed or converted to JSON', async () => {
  const property = fc.property(data, fc.constantFrom('', 'client/ノード/1'), (data, client) => {
    const json = JSON.stringify({ data });
    const packed = routedText(client, pack({ data }));
    const frame = framesOf([packed]).subarray(4);
    const [address, text] = splitRouted(jsonOf(frame));
    const message = JSON.parse(text);
    expect(unpackInto(message, frame)).toBe(true);
    for (const found of [address + JSON.stringify(message), toPlainJson(packed), client + JSON.stringify({ data })])
      expect(found === client + json).toBe(true);
  });
  await fc.assert(property, { seed: 1, numRuns: 200 });
});

test('a long text takes one byte per character, and a shorter one stays in the JSON', () => {
  expect(framesOf([pack({ value: bytes })]).length).toBeLessThan(bytes.length + 50);
  expect(pack({ value: bytes.slice(1) })).toBe(JSON.stringify({ value: bytes.slice(1) }));
});

test.for([
  ['no list', '\0'],
  ['no end of the list', '\0[]'],
  ['a list of other data', '\0[1]\0'],
  ['a text that is cut off', '\0[[["value"],3]]\0ab'],
  ['bytes after the texts', '\0[[["value"],1]]\0ab'],
  ['a path to a missing field', '\0[[["other"],1]]\0a'],
  ['a path to other data', '\0[[["kind"],1]]\0a'],
  ['a path into the prototype', '\0[[["__proto__","__proto__"],1]]\0a'],
])('a message with %s is refused', ([, rest]) => {
  const frame = Buffer.from(`{"kind":"put","value":null}${rest}`);
  expect(unpackInto(JSON.parse(jsonOf(frame)), frame)).toBe(false);
});
