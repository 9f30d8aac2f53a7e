/**
 * Appends the large values of the log to files beside it. The student's log store saves only their places, in a list of its own.
 * So a large value is written once, as it is, and stays in its file when the log is compacted. LevelDB would copy it several times.
 *
 * Two rules protect a value from a crash. It is durable before the log store gets its place. Its file is deleted only after a save
 * without this place is durable.
 */
import { crc32 } from 'node:zlib';
import type { CompactedLog, Saved } from '@weekend/log-store';
import { type Changes, isTail } from '@weekend/protocol';
import { attachText, detachTexts, type LongText, type Path } from '../long-texts.ts';
import { NumberedFiles } from './numbered-files.ts';
import { syncFolder, withFile } from './open-file.ts';

/** The size from which a file gets no further value. Only whole files are deleted. */
const defaultFileSize = 8 * 1024 * 1024;

interface Place {
  file: number;
  start: number;
  end: number;
  checksum: number;
}

/** An item of the saved list `valuePlaces`. The path begins with the entry's position in the saved log. */
type SavedPlace = Place & { path: Path };

type Value = LongText & { place: Place };

export class ValueFiles implements CompactedLog {
  readonly saved: Saved;
  readonly #log: CompactedLog;
  readonly #files: NumberedFiles;
  readonly #maxFileSize: number;
  /** The large values of the log after the last call of `save`, in their order. */
  readonly #values: Value[] = [];
  /** The numbers of the files that get no further value, until their deletion is planned. */
  #closedFiles: number[] = [];
  /** The number and the size of the file that gets the next value. */
  #file = 0;
  #size = 0;
  /** The values that wait until the previous ones are durable. They then share one sync. */
  #waiting: Buffer[] | undefined;
  /** Resolves when all values are durable. After one write has failed, all later saves fail too. */
  #written: Promise<void> = Promise.resolve();
  #cleanup: Promise<void> = Promise.resolve();

  private constructor(log: CompactedLog, files: NumberedFiles, maxFileSize: number) {
    this.saved = log.saved;
    this.#log = log;
    this.#files = files;
    this.#maxFileSize = maxFileSize;
  }

  /**
   * Puts the large values back into `log.saved`. Throws if one is missing or damaged. Deletes nothing, because a log store with a
   * mistake may have restored too little.
   */
  static async open(log: CompactedLog, folder: string, maxFileSize = defaultFileSize): Promise<ValueFiles> {
    const opened = new ValueFiles(log, await NumberedFiles.open(folder), maxFileSize);
    await opened.#restore();
    opened.#closedFiles = await opened.#files.list();
    // Each run begins a new file, because a crash can tear the end of the last one.
    opened.#file = opened.#closedFiles.reduce((next, file) => Math.max(next, file + 1), 0);
    return opened;
  }

  async save(changes: Changes<Saved>, after?: Promise<void>): Promise<void> {
    const small = 'log' in changes ? { ...changes, ...this.#detach(changes.log) } : changes;
    const unneeded = Array.isArray(changes.log) ? this.#takeUnneededFiles() : [];
    await this.#written;
    await this.#log.save(small, after);
    // If a deletion fails, the first snapshot of the next run deletes the file.
    for (const file of unneeded) this.#cleanup = this.#cleanup.then(() => this.#files.delete(file)).catch(() => {});
  }

  async close(): Promise<void> {
    await this.#written.catch(() => {});
    await this.#log.close();
    await this.#cleanup;
  }

  async #restore(): Promise<void> {
    const places = (this.saved.valuePlaces ?? []) as SavedPlace[];
    delete this.saved.valuePlaces;
    let last: { file: number; content: Buffer } | undefined;
    for (const { path, ...place } of places) {
      const { file, start, end, checksum } = place;
      if (last?.file !== file) last = { file, content: await this.#files.read(file) };
      const bytes = last.content.subarray(start, end);
      if (bytes.length !== end - start || crc32(bytes) !== checksum)
        throw new Error(`the file ${this.#files.pathOf(file)} is damaged`);
      const value = { path, text: bytes.toString('latin1'), place };
      attachText(this.saved.log, value);
      this.#values.push(value);
    }
  }

  /** Starts to write the large values in a change of the log. Returns the change without them, and the change of their places. */
  #detach(change: unknown): Changes<Saved> {
    const { from, items } = isTail(change) ? change : { from: 0, items: change };
    const [rest, texts] = detachTexts(items);
    const kept = this.#values.findLastIndex(({ path }) => (path[0] as number) < from) + 1;
    const replaced = this.#values.splice(kept);
    const replacedTexts = replaced.map(({ text }) => text);
    let searched = 0;
    const places = texts.map(({ path: [position, ...fields], text }): SavedPlace => {
      // A value that is saved again keeps its place. Such values keep their order, so each search continues the last one.
      const found = replacedTexts.indexOf(text, searched);
      searched = found < 0 ? replaced.length : found + 1;
      const place = replaced[found]?.place ?? this.#append(Buffer.from(text, 'latin1'));
      const path = [from + (position as number), ...fields];
      this.#values.push({ path, text, place });
      return { path, ...place };
    });
    if (!isTail(change)) return { log: rest, valuePlaces: places };
    if (places.length === 0 && replaced.length === 0) return {};
    return { log: { from, items: rest }, valuePlaces: { from: kept, items: places } };
  }

  #append(bytes: Buffer): Place {
    if (this.#size >= this.#maxFileSize) {
      this.#closedFiles.push(this.#file++);
      this.#size = 0;
      this.#waiting = undefined;
    }
    const [file, start] = [this.#file, this.#size];
    if (!this.#waiting) {
      const group = (this.#waiting = []);
      this.#written = this.#written.then(() => this.#write(group, file, start === 0));
    }
    this.#waiting.push(bytes);
    this.#size += bytes.length;
    return { file, start, end: this.#size, checksum: crc32(bytes) };
  }

  async #write(group: Buffer[], file: number, isNew: boolean): Promise<void> {
    if (this.#waiting === group) this.#waiting = undefined;
    await withFile(this.#files.pathOf(file), 'a', async (handle) => {
      const { bytesWritten } = await handle.writev(group);
      const isComplete = bytesWritten === group.reduce((sum, { length }) => sum + length, 0);
      // On a full disk, `writev` writes only a part, and reports no error. `writeFile` then reports it.
      if (!isComplete) await handle.writeFile(Buffer.concat(group).subarray(bytesWritten));
      await handle.datasync();
    });
    if (isNew) await syncFolder(this.#files.folder);
  }

  /** Returns the closed files without a value of the log. No later save can need them. */
  #takeUnneededFiles(): number[] {
    const needed = new Set(this.#values.map(({ place }) => place.file));
    const unneeded = this.#closedFiles.filter((file) => !needed.has(file));
    this.#closedFiles = this.#closedFiles.filter((file) => needed.has(file));
    return unneeded;
  }
}
