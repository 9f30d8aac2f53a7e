// Runs `npm start`: installs the packages and runs `weekend`, which shows the next step. In a terminal, it also suggests the
// workbench. In a student's folder, `npm test` runs this file with the argument `grade`.

import { readsJapanese } from './reads-japanese.js';
import { setup } from './setup.js';

await setup();
// Suggests the workbench after the output of `weekend`.
if (process.stdout.isTTY && process.argv.length === 2)
  process.once('exit', (code) => {
    if (code === 0)
      console.log(
        `\n${readsJapanese ? 'ブラウザーですべてを見ることもできます：' : 'Or see it all in the browser:'}\n  npx weekend workbench --open`,
      );
  });
await import('../bin/weekend.js');
