// Runs `npm start`: installs the packages and runs `weekend`, which shows the next step. In a terminal, it also suggests the
// workbench. The script `test` of each exercise, and of a student's folder, runs this file with the argument `grade`.

import { readsJapanese } from './reads-japanese.js';
import { setup } from './setup.js';

// Turbo tests all packages of an installed repository. There, an exercise that is not started is no failure.
if (process.env.TURBO_HASH) process.argv.push('--started');
else await setup();
// Suggests the workbench after the output of `weekend`.
if (process.stdout.isTTY && process.argv.length === 2)
  process.once('exit', (code) => {
    if (code === 0)
      console.log(
        `\n${readsJapanese ? 'ブラウザーですべてを見ることもできます：' : 'Or see it all in the browser:'}\n  npx weekend workbench --open`,
      );
  });
await import('../bin/weekend.js');
