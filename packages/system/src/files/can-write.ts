import { accessSync, constants } from 'node:fs';

/** Returns whether the folder exists, and this user can create files in it. */
export function canWrite(folder: string): boolean {
  try {
    accessSync(folder, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}
