/** Ensures that only one grader at a time writes to a results folder. */

import { join } from 'node:path';
import { t } from '@weekend/messages/t';
import { UserError } from '@weekend/system/errors';
import { tryLock } from '@weekend/system/files/file-lock';

/** Locks the folder and returns a function that unlocks it. */
export function lock(out: string): () => void {
  const release = tryLock(join(out, '.lock'));
  if (!release) throw new UserError(t('class-locked', { folder: out }));
  return release;
}
