// The script `prepare`, which npm runs when someone installs this repository from its git URL. Builds the packages in `release/`. In
// the repository, pnpm runs it as well; then it does nothing.
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { nodeAlong } from '../../cli/bootstrap/node-along.js';
import { readJson, root } from '../../cli/bootstrap/places.js';
import { run } from '../../cli/bootstrap/run.js';

const stamp = join(root, 'release', '.prepared');

/**
 * The environment without the variables that npm sets for its scripts. They would change the behaviour of the npm and pnpm that
 * this script starts.
 */
const env = Object.fromEntries(
  Object.entries(process.env).filter(
    ([name]) => !name.startsWith('npm_') || /^npm_config_(cache|registry|userconfig)$/.test(name),
  ),
);

const runOrExit = async (command, args) => {
  const code = await run(command, args, { cwd: root, env, shell: process.platform === 'win32' && command === 'npx' });
  if (code !== 0) process.exit(code);
};

// npm can run this script twice for one installation. The second time, the file `stamp` exists, and nothing needs to be
// done.
if (process.env.npm_config_user_agent?.startsWith('npm/') && !existsSync(stamp)) {
  const { packageManager } = readJson(join(root, 'package.json'));
  await runOrExit('npx', [
    '--yes',
    '--prefer-offline',
    packageManager,
    'install',
    '--frozen-lockfile',
    '--ignore-scripts',
  ]);
  await runOrExit(nodeAlong() ?? process.execPath, [join(root, 'packages/tools/src/release/main.ts')]);
  writeFileSync(stamp, '');
}
