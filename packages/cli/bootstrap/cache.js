// Lets npm and pnpm work if the home folder is read-only, as in some computer labs.
import { accessSync, constants, mkdirSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { root } from './places.js';

const isWritable = (folder) => {
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    accessSync(folder, constants.W_OK);
    return true;
  } catch {
    return false;
  }
};

/** Returns the environment for npm and pnpm. If npm cannot write its cache, their caches are in `.weekend`. */
export const withWritableCache = (env, fallback = join(root, '.weekend', 'cache')) =>
  isWritable(env.npm_config_cache ?? join(homedir(), '.npm')) || !isWritable(fallback)
    ? env
    : {
        ...env,
        npm_config_cache: join(fallback, 'npm'),
        XDG_CACHE_HOME: fallback,
        XDG_DATA_HOME: fallback,
        XDG_STATE_HOME: fallback,
      };
