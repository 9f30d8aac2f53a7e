/** The generator's third step: writes the files of a decision. */
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { t } from '@weekend/messages/t';
import { findBaseImage } from '@weekend/system/docker/base-image';
import { usualBase } from '@weekend/system/docker/usual-base';
import { CommandRefused, UserError } from '@weekend/system/errors';
import { replaceFile, writeFileAtomic } from '@weekend/system/files/atomic-file';
import { displayPath } from '@weekend/system/paths';
import type Docker from 'dockerode';
import { baseVariable, envName } from '../compose-file.ts';
import { ensureVariable } from '../env-file.ts';
import { recordFolder } from '../separate-copy.ts';
import type { Addition, Decision } from './decide.ts';
import { explainFileError } from './file-error.ts';

/** Saves the key after the new text is on the disk, and before it replaces the old file. So a failure leaves no file without its key. */
export function writeFiles({ file, additions }: Decision): void {
  try {
    replaceFile(file.path, file.text, { meanwhile: () => additions.forEach(add) });
  } catch (error) {
    if (error instanceof UserError) throw error;
    throw new CommandRefused(t('compose-not-written', { file: file.path, why: explainFileError(error) }));
  }
}

/** Keeps a key that another run has saved in the meantime. */
function add(addition: Addition): void {
  switch (addition.kind) {
    case 'variable':
      ensureVariable(addition.file, addition.name, addition.value);
      return;
    case 'folder-line':
      recordFolder(addition.folder);
      return;
    case 'key-file':
      if (!existsSync(addition.file)) writeFileAtomic(addition.file, addition.key);
      return;
    default:
      addition satisfies never;
  }
}

/**
 * Finds a base image for `docker compose up --build` and saves its name in the environment file if node:26-slim is not
 * available. Returns the messages about this.
 */
export async function ensureBase(docker: Docker, output: string): Promise<string[]> {
  const env = join(dirname(output), envName);
  try {
    const base = await findBaseImage(docker);
    if (base.name === usualBase) return [];
    const added = ensureVariable(env, baseVariable, base.name);
    return [base.done, added && t('compose-wrote-base', { file: displayPath(env), base: base.name })].filter(
      (line) => typeof line === 'string',
    );
  } catch (error) {
    // The compose file is still valid. Only its image cannot be built yet.
    return [(error as Error).message];
  }
}
