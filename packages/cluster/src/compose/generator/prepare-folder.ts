/** Makes sure that the files of a folder describe its own cluster, before the generator reads them. */
import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { t } from '@weekend/messages/t';
import { CommandRefused } from '@weekend/system/errors';
import { tryRead } from '@weekend/system/files/atomic-file';
import { displayPath, root } from '@weekend/system/paths';
import { oldCopiesFolder } from '@weekend/workshop/hand-in/copies';
import { parseYaml } from '../document.ts';
import { composeNames } from '../names.ts';
import type { GeneratorOptions } from '../options.ts';
import { separateCopy } from '../separate-copy.ts';

/** Gives a copied folder its own project, as `npm start` does. First throws if the user must repair the folder. */
export async function prepareFolder({ kind, output }: GeneratorOptions): Promise<void> {
  refuseOldCopies();
  refuseInvalidFile(output);
  if (kind === 'stack') return;

  refuseHiddenFile(output);
  await separateCopy(dirname(output), output);
}

/** Docker's own build cannot leave out this folder, because an old compose file needs it. */
function refuseOldCopies(): void {
  if (existsSync(join(root, oldCopiesFolder)))
    throw new CommandRefused(t('compose-old-copies', { folder: oldCopiesFolder }));
}

/** Throws for a syntax error, because the new file would lose the voters and the subnet of the earlier one. */
function refuseInvalidFile(output: string): void {
  const why = parseYaml(tryRead(output)).error?.message.split(':\n')[0];
  if (why) throw new CommandRefused(t('compose-invalid', { file: displayPath(output), why }));
}

/** Throws if the folder contains another compose file that `docker compose up` would use instead of `output`. */
function refuseHiddenFile(output: string): void {
  const earlier = composeNames.slice(0, Math.max(0, composeNames.indexOf(basename(output))));
  const other = earlier.map((name) => join(dirname(output), name)).find((file) => existsSync(file));
  if (other) throw new CommandRefused(t('compose-hidden', { file: displayPath(output), other: displayPath(other) }));
}
