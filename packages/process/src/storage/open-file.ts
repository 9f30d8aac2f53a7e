/** Opens a file or a folder for one action. */
import { type FileHandle, open } from 'node:fs/promises';

/** Makes the names of new files durable. Windows does this by itself and cannot open a folder. */
export async function syncFolder(folder: string): Promise<void> {
  if (process.platform !== 'win32') await withFile(folder, 'r', (handle) => handle.sync());
}

export async function withFile(path: string, flags: string, use: (file: FileHandle) => Promise<void>): Promise<void> {
  const file = await open(path, flags);
  try {
    await use(file);
  } finally {
    await file.close();
  }
}
