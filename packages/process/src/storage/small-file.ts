/** Writes the small files of a data folder, such as FORMAT. */
import { rename, writeFile } from 'node:fs/promises';

/** Replaces a file atomically: after a crash or on a full disk, it has the old text or the new one. */
export async function replaceSmallFile(file: string, text: string): Promise<void> {
  await writeFile(`${file}.new`, text, { flush: true });
  await rename(`${file}.new`, file);
}
