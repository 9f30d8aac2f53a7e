/** The generator's third step: writes the files of a decision. */
import { dirname, join } from 'node:path';
import { t } from '@weekend/messages/t';
import { findBaseImage } from '@weekend/system/docker/base-image';
import { usualBase } from '@weekend/system/docker/usual-base';
import { CommandRefused, UserError } from '@weekend/system/errors';
import { replaceFile, writeFileAtomic } from '@weekend/system/files/atomic-file';
import { displayPath } from '@weekend/system/paths';
import type Docker from 'dockerode';
import { baseVariable, envName } from '../compose-file.ts';
import { readVariable, writeLines } from '../env-file.ts';
import { keyName } from '../names.ts';
import type { Decision } from './decide.ts';
import { explainFileError } from './file-error.ts';

/** Saves the key after the new text is on the disk, and before it replaces the old file. So a failure leaves no file without its key. */
export function writeFiles({ file, envLines, stackKey }: Decision): void {
  function saveSettings(): void {
    if (envLines.length > 0) writeLines(join(dirname(file.path), envName), envLines);
    if (stackKey) writeFileAtomic(join(dirname(file.path), keyName), stackKey);
  }

  try {
    replaceFile(file.path, file.text, { meanwhile: saveSettings });
  } catch (error) {
    if (error instanceof UserError) throw error;
    throw new CommandRefused(t('compose-not-written', { file: file.path, why: explainFileError(error) }));
  }
}

/** Finds a base image for `docker compose up --build`. If node:26-slim is not available, adds the image's name to the decision. */
export async function addBaseImage(docker: Docker, { file, envLines, changes }: Decision): Promise<void> {
  const env = join(dirname(file.path), envName);
  try {
    const base = await findBaseImage(docker);
    if (base.name === usualBase) return;
    if (base.done) changes.push(base.done);
    if (readVariable(env, baseVariable)) return;
    envLines.push(`${baseVariable}=${base.name}`);
    changes.push(t('compose-wrote-base', { file: displayPath(env), base: base.name }));
  } catch (error) {
    // The compose file is still valid. Only its image cannot be built yet.
    changes.push((error as Error).message);
  }
}
