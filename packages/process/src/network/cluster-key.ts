/** Finds the cluster key. Never prints it, and refuses a key file that other users can read. */
import { readFileSync, statSync } from 'node:fs';
import { describeSystemError, StartError } from '../start-error.ts';

/** The minimum length of a cluster key. A shorter key could be guessed. */
const minKeyLength = 16;

export function readClusterKey(keyFile: string | undefined, env: NodeJS.ProcessEnv): string {
  const key = keyFile === undefined ? env.WEEKEND_CLUSTER_KEY : contentOf(keyFile);
  const source = keyFile ?? 'WEEKEND_CLUSTER_KEY';
  if (key === undefined)
    throw new StartError('Cannot start without a cluster key: give --key-file FILE or set WEEKEND_CLUSTER_KEY');
  if (key.length < minKeyLength)
    throw new StartError(
      `Cannot use the cluster key in ${source}: it has ${key.length} characters. Expected at least ${minKeyLength}`,
    );
  return key;
}

function contentOf(file: string): string {
  try {
    // The file mode is not checked on Windows, which always reports that all users can read the file.
    const mode = statSync(file).mode & 0o777;
    if (process.platform !== 'win32' && (mode & 0o077) !== 0)
      throw new StartError(
        `Cannot use the key file ${file}: other users can access it (mode ${mode.toString(8)}). Run chmod 600 ${file}`,
      );
    return readFileSync(file, 'utf8').trim();
  } catch (error) {
    if (error instanceof StartError) throw error;
    throw new StartError(`Cannot read the key file ${file}: ${describeSystemError(error)}`);
  }
}
