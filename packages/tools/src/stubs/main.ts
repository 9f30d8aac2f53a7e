/** Runs `npm run stubs`: writes each stub from its reference solution. With `--check`, only reports differences. */
import { writeFileSync } from 'node:fs';
import { absolute, found, stubs } from './stubs.ts';

const check = process.argv.includes('--check');

for (const { file, fresh, text } of stubs())
  for (const path of [file, fresh]) {
    if (found(path) === text) continue;
    if (!check) writeFileSync(absolute(path), text);
    console.log(check ? `${path} does not match its reference solution. Update it with "npm run stubs".` : path);
    if (check) process.exitCode = 1;
  }
