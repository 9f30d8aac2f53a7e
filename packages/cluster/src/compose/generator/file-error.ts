/** Explains why the generator cannot read or write a file. */
import { t } from '@weekend/messages/t';

export function explainFileError(error: unknown): string {
  const { code, message } = error as NodeJS.ErrnoException;
  if (code === 'ENOENT') return t('compose-no-folder');
  if (code === 'ENOTDIR') return t('compose-folder-is-file');
  if (code === 'EACCES' || code === 'EPERM') return t('compose-forbidden');
  return message;
}
