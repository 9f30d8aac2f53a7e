/** Tests that a minified copy of code is recognised. */
import { readFileSync } from 'node:fs';
import { builtInStages, referenceFile } from '@weekend/workshop/stages';
import { transform } from 'esbuild';
import { expect, test } from 'vitest';
import { shapesOf, sharedPart } from './code-shapes.ts';

test.each(builtInStages)('a minified copy of $name is recognised', async (stage) => {
  const text = readFileSync(referenceFile(stage), 'utf8');
  const { code } = await transform(text.replaceAll(/\bstate\b/g, 'renamed'), { loader: 'ts', minify: true });
  expect(sharedPart(await shapesOf(text), await shapesOf(code))).toBeGreaterThan(0.5);
});
