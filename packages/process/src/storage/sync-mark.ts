/**
 * The file SYNCED in a data folder contains the number of a batch that was durable. A LevelDB log that has lost its end looks
 * like one that a crash has interrupted. Only a number outside the log can show the difference.
 *
 * The file is written after the batch and is never synced. So it can be too low, but never too high.
 */
import { constants, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';

/** The minimum time between two writes of the file, in milliseconds. */
const interval = 100;

const fileIn = (folder: string): string => join(folder, 'SYNCED');

/** All marks have the same length, so that a new one overwrites the old one completely. */
const format = (number: number): string => `${`${number} ${crc32(String(number))}`.padEnd(31)}\n`;

/** Returns 0 if the file is missing or a crash has torn it. */
export async function readSyncMark(folder: string): Promise<number> {
  const text = await readFile(fileIn(folder), 'latin1').catch(() => '');
  const number = Number.parseInt(text, 10);
  return text === format(number) ? number : 0;
}

export class SyncMark {
  readonly #file: string;
  #number = 0;
  #timer: NodeJS.Timeout | undefined;
  #written: Promise<void> = Promise.resolve();

  constructor(folder: string) {
    this.#file = fileIn(folder);
  }

  advance(number: number): void {
    this.#number = number;
    this.#timer ??= setTimeout(() => this.flush(), interval).unref();
  }

  flush(): Promise<void> {
    if (!this.#timer) return this.#written;
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#written = this.#written
      .then(() => writeFile(this.#file, format(this.#number), { flag: constants.O_WRONLY | constants.O_CREAT }))
      // A mark that is too low does no harm, and the next batch reports a broken disk.
      .catch(() => {});
    return this.#written;
  }
}
