// The script `prepare`. npm and Bun run it after they have replaced the packages of a clone, so it installs them again. npm also
// runs it when a project installs this repository from its git URL, which needs the packages in `release/`. For pnpm, it does nothing.
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { nodeAlong } from '../../cli/bootstrap/node-along.js';
import { root } from '../../cli/bootstrap/places.js';
import { run } from '../../cli/bootstrap/run.js';
import { setup } from '../../cli/bootstrap/setup.js';

const stamp = join(root, 'release', '.prepared');
const packageManager = process.env.npm_config_user_agent?.split('/')[0];

// The variables that npm sets for its scripts would change the behaviour of the npm and pnpm that this script starts.
for (const name of Object.keys(process.env))
  if (/^npm_(?!config_(cache|registry|userconfig)$)/.test(name)) delete process.env[name];

// On a system without a build of LevelDB, its script would need a C++ compiler.
process.env.pnpm_config_ignore_scripts = 'true';

if (packageManager === 'npm' || packageManager === 'bun') await setup();

// npm can run this script twice for one installation.
if (packageManager === 'npm' && !existsSync(stamp)) {
  process.exitCode = await run(nodeAlong(), [join(root, 'packages/tools/src/release/main.ts')], { cwd: root });
  if (process.exitCode === 0) writeFileSync(stamp, '');
}
