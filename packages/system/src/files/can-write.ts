/** Checks that a folder exists, and that this user can create files in it. */
import { accessSync, constants } from 'node:fs';

export function canWrite(folder: string): boolean {
  try {
    accessSync(folder, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}
