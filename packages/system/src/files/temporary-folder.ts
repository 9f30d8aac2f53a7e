/** Creates temporary folders. Node's own `mkdtempDisposableSync` needs version 24.4. */
import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Returns an empty folder with its real path. `using` deletes the folder at the end of the block. */
export function createTemporaryFolder(prefix: string): Disposable & { path: string } {
  const path = realpathSync(mkdtempSync(join(tmpdir(), prefix)));
  // On Windows, the files of a program that has ended stay open for a moment.
  return { path, [Symbol.dispose]: () => rmSync(path, { recursive: true, force: true, maxRetries: 5 }) };
}
