/**
 * A restore into the volumes of containers cannot be atomic. So each volume has a text in its file RESTORING until all volumes are
 * filled. Otherwise, the empty nodes could found a cluster without the backup's keys.
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { StartError } from '../start-error.ts';

export const restoreMarkName = 'RESTORING';

export interface RestoreTarget {
  /** Writes the file RESTORING. Docker cannot delete a file in a stopped container, so an empty text removes the mark. */
  mark(text: string): Promise<void>;
  fill(): Promise<void>;
}

/** Returns the steps of a restore in their order. A command that is killed between any two of them leaves no incomplete cluster. */
export const listRestoreSteps = (targets: readonly RestoreTarget[]): (() => Promise<void>)[] => [
  ...targets.map((target) => () => target.mark('A restore has begun and is not complete.\n')),
  ...targets.map((target) => () => target.fill()),
  ...targets.map((target) => () => target.mark('')),
];

/** Throws a `StartError` if the folder has the mark. */
export async function checkRestoreIsComplete(folder: string): Promise<void> {
  if (await readFile(join(folder, restoreMarkName), 'utf8').catch(() => ''))
    throw new StartError(
      `Cannot use the data folder ${folder}: a restore was interrupted. Run "docker compose down -v", and restore the backup again as docs/OPERATIONS.md shows.`,
    );
}
