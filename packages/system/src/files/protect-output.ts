/** The rule for each output that the user names: a command replaces only an earlier output of the same kind. */
import { closeSync, existsSync, openSync, readSync, statSync } from 'node:fs';
import { t } from '@weekend/messages/t';
import { UserError } from '../errors.ts';

/** Matches the first bytes of each kind of output, read as Latin-1. An extension is not enough: a mentor has other CSV files. */
const signatures = {
  autograder: /^PK.*setup\.sh.*tar -xzf kit\.tgz/s,
  'class-csv': /^(\xef\xbb\xbf)?student\Wpoints\Wpossible\W/,
  'class-page': /^<!doctype html>.*style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'">/s,
  'history-picture': /^<svg .*\n<title>[\w-]+: \d+ operations\./,
  'replay-page': /^<!doctype html>.*"default-src 'none'; style-src 'unsafe-inline'">\n<title>[^\n]*<\/title>\n<style>/s,
} as const;

/** Throws if writing `file` would destroy anything but an earlier output of this kind. */
export function protectOutput(file: string | undefined, kind: keyof typeof signatures): void {
  if (file === undefined || !existsSync(file)) return;
  const stats = statSync(file);
  // An empty file, or a device such as /dev/stdout, has nothing to lose.
  if (stats.isFile() && stats.size > 0 && !signatures[kind].test(readStart(file)))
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
