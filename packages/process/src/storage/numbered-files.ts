/** A subfolder of a data folder whose files have numbers as names. Other files in it are left alone. */
import { mkdir, readdir, readFile, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { syncFolder } from './open-file.ts';

export class NumberedFiles {
  readonly folder: string;

  private constructor(folder: string) {
    this.folder = folder;
  }

  /** Creates the folder if it is missing. */
  static async open(folder: string): Promise<NumberedFiles> {
    await mkdir(folder, { recursive: true });
    // Syncs also if the folder exists, because the process that created it may have been killed before its sync.
    await syncFolder(dirname(folder));
    return new NumberedFiles(folder);
  }

  async list(): Promise<number[]> {
    return (await readdir(this.folder)).filter((name) => /^\d+$/.test(name)).map(Number);
  }

  read(number: number): Promise<Buffer> {
    const file = this.pathOf(number);
    return readFile(file).catch((error: NodeJS.ErrnoException) => {
      throw error.code === 'ENOENT' ? new Error(`the file ${file} is missing`) : error;
    });
  }

  delete(number: number): Promise<void> {
    return rm(this.pathOf(number), { force: true });
  }

  pathOf(number: number): string {
    return join(this.folder, String(number));
  }
}
