/**
 * Measures the speed-up of a student's `countPrimesOn` and draws it: `node main.ts FILE [SVG]`. Default: the reference
 * solution.
 */
import { writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { asSvg, asText, measure } from './index.ts';

const [file = resolve(import.meta.dirname, '../../../../solutions/01-concurrency/concurrency.ts'), svg] =
  process.argv.slice(2);
const processors = availableParallelism();

try {
  if (svg && resolve(svg) === resolve(file)) throw new Error('the picture would replace it. Choose another name');
  // Includes more threads than processors, to show where the speed-up ends.
  const measured = await measure(pathToFileURL(resolve(file)).href, {
    most: Math.max(4, Math.min(processors + 2, 16)),
  });
  console.log(asText(measured, processors));
  if (svg) {
    writeFileSync(svg, asSvg(measured, processors));
    console.log(`\nThe picture is in ${svg}.`);
  }
} catch (error) {
  console.error(`Cannot measure ${file}: ${error instanceof Error ? error.message : error}.`);
  process.exitCode = 2;
}
