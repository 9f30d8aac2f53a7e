/** The rule for each output that the user names: a command replaces only an earlier output of the same kind. */
import { closeSync, existsSync, openSync, readSync, statSync } from 'node:fs';
import { t } from '@weekend/messages/t';
import { UserError } from '../errors.ts';

/** Throws if writing `file` would destroy anything but an earlier output, whose first 1,024 bytes match `signature` as Latin-1. */
export function protectOutput(file: string | undefined, signature: RegExp): void {
  if (file === undefined || !existsSync(file)) return;
  const stats = statSync(file);
  // An empty file, or a device such as /dev/stdout, has nothing to lose.
  if (stats.isFile() && stats.size > 0 && !signature.test(readStart(file)))
    throw new UserError(t('output-exists', { file }));
}

function readStart(file: string): string {
  const bytes = Buffer.alloc(1024);
  const descriptor = openSync(file, 'r');
  try {
    return bytes.toString('latin1', 0, readSync(descriptor, bytes));
  } finally {
    closeSync(descriptor);
  }
}
