// Starts the program of an npm script: `run.js FILE.ts …` or `run.js TOOL …`. Installs the packages first if necessary, and uses the
// repository's own Node, so that every script works in a new clone.
import { delimiter, dirname, join } from 'node:path';
import { nodeAlong } from '../../cli/bootstrap/node-along.js';
import { modules, root } from '../../cli/bootstrap/places.js';
import { run } from '../../cli/bootstrap/run.js';
import { setup } from '../../cli/bootstrap/setup.js';

const printUserErrors = new URL('../../cli/bootstrap/print-user-errors.js', import.meta.url);

await setup();
const [program, ...args] = process.argv.slice(2);
process.env.PATH = [dirname(nodeAlong()), join(modules, '.bin'), process.env.PATH].join(delimiter);
process.exitCode = /[.][jt]s$/.test(program)
  ? await run(nodeAlong(), [`--import=${printUserErrors}`, join(root, program), ...args])
  : await run(program, args, { shell: process.platform === 'win32' });
