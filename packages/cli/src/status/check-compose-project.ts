/** The part of `npm start` that gives a copied folder its own Compose project. */

import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { withComposeLock } from '@weekend/cluster/cluster-lock';
import { t } from '@weekend/messages/t';
import { formatUserError, UserError } from '@weekend/system/errors';
import { root } from '@weekend/system/paths';
import { printWarning } from '@weekend/system/terminal/output';

export async function checkComposeProject(): Promise<void> {
  // Without this file, Compose cannot start the nodes, and the large import is not needed.
  if (!existsSync(join(root, '.env'))) return;
  try {
    const { separateCopy } = await import('@weekend/cluster/compose/separate-copy');
    await withComposeLock(() => separateCopy(resolve(root)));
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    printWarning(formatUserError(error, (reason) => t('compose-not-checked', { reason })));
  }
}
