import { expect, test } from 'vitest';
import { slug } from './slug.ts';

test.each([
  ["Speed-up: Amdahl's law", 'speed-up-amdahls-law'],
  ['Bytes: the field GF(256)', 'bytes-the-field-gf256'],
  ['詰めるか、分散させるか', '詰めるか分散させるか'],
])('the heading "%s" has the anchor %s', (heading, anchor) => {
  expect(slug(heading)).toBe(anchor);
});
