/** Creates folders in the system's folder for temporary files. */
import { type DisposableTempDir, mkdtempDisposableSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { t } from '@weekend/messages/t';
import { CommandRefused } from '../errors.ts';

/** The environment variable that chooses the folder for temporary files. */
export const tempVariable: string = process.platform === 'win32' ? 'TEMP' : 'TMPDIR';

/** The errors of a path that is no writable folder. A full disk has its own message. */
const unusableCodes = ['ENOENT', 'ENOTDIR', 'ELOOP', 'ENAMETOOLONG', 'EACCES', 'EPERM', 'EROFS'];

/** Creates an empty folder whose name begins with `prefix`, with a real path. `using` deletes it at the end of the block. */
export function createTempFolder(prefix: string): DisposableTempDir {
  try {
    return mkdtempDisposableSync(join(realpathSync(tmpdir()), prefix));
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException;
    if (!unusableCodes.includes(code)) throw error;
    throw new CommandRefused(t('temp-unusable', { folder: tmpdir(), code, variable: tempVariable }));
  }
}
