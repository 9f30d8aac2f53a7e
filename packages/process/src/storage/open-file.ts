/** Makes the entries of a folder durable. */
import { open } from 'node:fs/promises';

/** Makes the names of new files durable. Windows does this by itself and cannot open a folder. */
export async function syncFolder(folder: string): Promise<void> {
  if (process.platform === 'win32') return;
  await using handle = await open(folder, 'r');
  await handle.sync();
}
