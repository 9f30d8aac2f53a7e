/** Runs `npm run stubs`: writes the stubs and checkpoints from the solutions. With `--check`, only reports differences. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { absolute, checkpoints, found, stubs } from './stubs.ts';

const check = process.argv.includes('--check');
const copies = stubs().flatMap(({ file, fresh, text }) => [file, fresh].map((each) => ({ file: each, text })));

for (const { file, text } of [...copies, ...checkpoints()]) {
  if (found(file) === text) continue;
  if (check) {
    console.log(`${file} does not match its reference solution. Update it with "npm run stubs".`);
    process.exitCode = 1;
  } else {
    mkdirSync(dirname(absolute(file)), { recursive: true });
    writeFileSync(absolute(file), text);
    console.log(file);
  }
}
