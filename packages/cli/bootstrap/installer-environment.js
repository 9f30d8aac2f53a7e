// The settings of npm and pnpm for a bad network, and for a read-only home folder as in some computer labs.
import { accessSync, constants, mkdirSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { dataFolder } from './places.js';

const isWritable = (folder) => {
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    accessSync(folder, constants.W_OK);
    return true;
  } catch {
    return false;
  }
};

/** Repeats a failed request for about two seconds. With their defaults, npm and pnpm need over a minute to notice a missing network. */
const retries = Object.fromEntries(
  Object.entries({ retries: '3', retry_factor: '2', retry_mintimeout: '250', retry_maxtimeout: '1000' }).flatMap(
    ([name, value]) => ['npm', 'pnpm'].map((program) => [`${program}_config_fetch_${name}`, value]),
  ),
);

/** Returns the environment for npm and pnpm. If npm cannot write its cache, their caches are in `.weekend`. */
export const installerEnvironment = (env, fallback = join(dataFolder, 'cache')) => {
  const hasCache = isWritable(env.npm_config_cache ?? join(homedir(), '.npm')) || !isWritable(fallback);
  const caches = {
    npm_config_cache: join(fallback, 'npm'),
    XDG_CACHE_HOME: fallback,
    XDG_DATA_HOME: fallback,
    XDG_STATE_HOME: fallback,
  };
  return { ...retries, ...env, ...(!hasCache && caches) };
};
