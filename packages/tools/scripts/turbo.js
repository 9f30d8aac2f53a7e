// Runs a task of the packages with Turbo, without telemetry: `turbo.js TASK [PACKAGE…] [--OPTION…]`.
import { join } from 'node:path';
import { modules } from '../../cli/bootstrap/places.js';
import { run } from '../../cli/bootstrap/run.js';

const [task, ...rest] = process.argv.slice(2);
const firstOption = rest.findIndex((argument) => argument.startsWith('-'));
const filters = rest.splice(0, firstOption < 0 ? rest.length : firstOption).map((name) => `--filter=@weekend/${name}`);

process.exitCode = await run(
  process.execPath,
  [join(modules, 'turbo/bin/turbo'), 'run', task, '--continue', ...filters, ...rest],
  {
    env: { ...process.env, TURBO_TELEMETRY_DISABLED: '1' },
  },
);
