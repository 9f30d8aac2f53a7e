/** Runs npm and returns its output. */

import { join } from 'node:path';
import { runProgram } from '@weekend/system/programs';

/**
 * Removes the variables that npm and pnpm set for the scripts that they run. They would change what the npm process
 * started here does.
 */
const env = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !/^npm_(?!config_(cache|registry|userconfig)$)/.test(name)),
);

export function npm(cwd: string, ...args: string[]): string {
  const { status, stdout, stderr, error } = runProgram('npm', args, {
    cwd,
    env,
    // Without a working network, npm retries for more than a minute for each package.
    timeout: 300_000,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  if (status !== 0) throw error ?? new Error(`npm ${args.join(' ')} failed: ${stdout}${stderr}`);
  return stdout.trim();
}

/** Packs a folder and returns the path of the archive. */
export const npmPack = (folder: string, into: string): string =>
  join(into, npm(folder, 'pack', '--loglevel=error', '--foreground-scripts=false', '--pack-destination', into));
