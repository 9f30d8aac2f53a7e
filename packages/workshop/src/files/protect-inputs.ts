/** A command may replace the file that the user names as its output, unless it also reads this file. */
import { existsSync, realpathSync, statSync } from 'node:fs';
import { t } from '@weekend/messages/t';
import { UserError } from '../errors.ts';

/** Throws if `output` is one of the `inputs`, also under another path. */
export function protectInputs(output: string | undefined, inputs: readonly (string | undefined)[]): void {
  if (!output || !existsSync(output)) return;
  if (inputs.some((input) => input && existsSync(input) && identityOf(input) === identityOf(output)))
    throw new UserError(t('output-is-input', { file: output }));
}

/** Returns the same text for hard links, and for `a.csv` and `A.csv` on a disk that ignores case. Some disks have no inodes. */
function identityOf(file: string): string {
  const { dev, ino } = statSync(file, { bigint: true });
  return ino > 0n ? `${dev}:${ino}` : realpathSync(file);
}
