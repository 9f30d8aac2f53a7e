/** The variables of the graders' child processes. They get no others, because the user's variables can contain secrets. */
import { getCompileCacheDir } from 'node:module';

/** Returns the variables that Node.js needs. Some builds find their shared libraries only through `LD_LIBRARY_PATH`. */
export function nodeEnvironment(): NodeJS.ProcessEnv {
  const { SystemRoot, LD_LIBRARY_PATH } = process.env;
  return { SystemRoot, LD_LIBRARY_PATH, NODE_COMPILE_CACHE: getCompileCacheDir() };
}

/** Returns the variables of a process that runs a suite. In a student's folder, the suites are encrypted, and a loader decrypts them. */
export function suiteEnvironment(): NodeJS.ProcessEnv {
  return { ...nodeEnvironment(), NODE_OPTIONS: process.env.WEEKEND_LOADER };
}
