/** Keeps the earlier version of an output that the teacher may have edited. */
import { createHash } from 'node:crypto';
import { cpSync, existsSync, readFileSync, rmSync } from 'node:fs';
import { join, parse, relative } from 'node:path';
import { t } from '@weekend/messages/t';
import { replaceFile } from '@weekend/system/files/atomic-file';
import { readSettings, saveSettings } from '../marking/settings.ts';

/** Copies a file to `outdated/NAME-NUMBER` in the results folder `out`, and returns this path. */
export function keepCopy(file: string, out: string, number = 1): string {
  const { name, ext } = parse(file);
  const copy = join(out, 'outdated', `${name}-${number}${ext}`);
  if (existsSync(copy)) return keepCopy(file, out, number + 1);
  cpSync(file, copy, { dereference: true });
  return copy;
}

/** Writes an output. Keeps a copy of a file that no run wrote, and returns a line about it. Without `data`, removes only a run's file. */
export function replaceOutput(file: string, data: string | Uint8Array | undefined, out: string): string[] {
  const settings = readSettings(out);
  const key = relative(out, file);
  const hash = data && hashOf(data);
  const isEdited = existsSync(file) && ![hash, settings.outputs?.[key]].includes(hashOf(readFileSync(file)));
  if (isEdited && data === undefined) return [];
  const lines = isEdited ? [t('class-output-kept', { file, copy: keepCopy(file, out) })] : [];

  if (data === undefined) rmSync(file, { force: true });
  else replaceFile(file, data);
  saveSettings(out, { ...settings, outputs: { ...settings.outputs, [key]: hash } });
  return lines;
}

const hashOf = (data: string | Uint8Array): string => createHash('sha256').update(data).digest('hex');
