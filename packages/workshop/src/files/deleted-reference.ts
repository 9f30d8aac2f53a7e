/** Explains a reference solution that a student has deleted, for example so as not to see the answers. */
import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { t } from '@weekend/messages/t';
import { displayPath } from '@weekend/system/paths';
import { referenceFile, stages } from '../stages.ts';

export const listDeletedReferences = (): string[] => stages.map(referenceFile).filter((file) => !existsSync(file));

/** Returns the path to restore: the outermost missing folder, or the file. Git would discard changes in a folder that exists. */
export const findDeletedPath = (file: string): string =>
  existsSync(dirname(file)) ? displayPath(file) : findDeletedPath(dirname(file));

export const describeDeletedReference = (file: string): string => t('no-reference', { path: findDeletedPath(file) });

/** Returns the cause and the remedy if a text, such as a child process's error, names a deleted reference solution. */
export function explainDeletedReference(text: string): string | undefined {
  const file = listDeletedReferences().find((each) => text.includes(each));
  return file && describeDeletedReference(file);
}
