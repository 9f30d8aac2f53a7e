/** Writes the small files of a data folder, such as FORMAT. */
import { rename, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { syncFolder } from './open-file.ts';

/** Replaces a file atomically and durably: after a crash or on a full disk, it has the old text or the new one. */
export async function replaceSmallFile(file: string, text: string): Promise<void> {
  await writeFile(`${file}.new`, text, { flush: true });
  await renameWhenFree(`${file}.new`, file);
  await syncFolder(dirname(file));
}

async function renameWhenFree(from: string, to: string): Promise<void> {
  for (let attempt = 1; ; attempt++)
    try {
      return await rename(from, to);
    } catch (error) {
      // On Windows, a virus scanner can have the file open for a moment.
      if (process.platform !== 'win32' || attempt === 100) throw error;
      await pause(20);
    }
}
