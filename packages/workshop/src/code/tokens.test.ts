import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { withoutComments } from './tokens.ts';

test.for([
  ['a; // b\r\nc /* d\ne */ f', 'a;     \r\nc     \n     f'],
  [`\`\${a /* b */}\``, `\`\${a        }\``],
  ['a[0]! / 2; // b', 'a[0]! / 2;     '],
  ['`a\n// b', '`a\n    '],
] as const)('replaces the comments of %j by spaces', ([text, expected]) => {
  expect(withoutComments(text)).toBe(expected);
});

test.for(["get('http://a/*'); b('*/')", '`a\n// b`', 'a.split(/[/*]/); b(/\\//)', '!/a[//]/.test(b)', 'a /* b\nc'])(
  'leaves %j alone',
  (text) => expect(withoutComments(text)).toBe(text),
);

test('in any text, only replaces characters by spaces', async () => {
  const unit = fc.constantFrom(...'a!/*`\'"\\{}$()[]\n\r 票😀\ud800');
  const property = fc.property(fc.string({ unit, maxLength: 40, size: 'max' }), (text) => {
    const code = withoutComments(text);
    expect(code.split('').map((each, i) => (each === ' ' ? text[i] : each))).toEqual(text.split(''));
    expect(code.split('\n').length).toBe(text.split('\n').length);
  });
  await fc.assert(property, { seed: 1, numRuns: 1000 });
});
