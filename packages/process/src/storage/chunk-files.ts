/**
 * Stores the chunks of a snapshot as files in the node's data folder. LevelDB would copy such large values several times while
 * it sorts them, and delay other writes meanwhile.
 */
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import type { ChunkStore, ClearableStore } from '@weekend/log-store';
import { NumberedFiles } from './numbered-files.ts';
import { syncFolder, withFile } from './open-file.ts';

/** The length of the CRC-32 checksum at the beginning of each file. */
const checksumLength = 4;

export class ChunkFiles implements ChunkStore {
  readonly #files: NumberedFiles;

  private constructor(files: NumberedFiles) {
    this.#files = files;
  }

  /** Uses the subfolder `name` of a data folder. Creates it if it is missing. */
  static async open(data: string, name: string): Promise<ChunkFiles> {
    return new ChunkFiles(await NumberedFiles.open(join(data, name)));
  }

  list(): Promise<number[]> {
    return this.#files.list();
  }

  async read(number: number): Promise<string> {
    const content = await this.#files.read(number);
    const chunk = content.subarray(checksumLength);
    if (!content.subarray(0, checksumLength).equals(checksumOf(chunk)))
      throw new Error(`the file ${this.#files.pathOf(number)} is damaged`);
    return chunk.toString();
  }

  async write(number: number, chunk: string): Promise<void> {
    const bytes = Buffer.from(chunk);
    await withFile(this.#files.pathOf(number), 'w', async (file) => {
      await file.writeFile(Buffer.concat([checksumOf(bytes), bytes]));
      await file.datasync();
    });
    await syncFolder(this.#files.folder);
  }

  delete(number: number): Promise<void> {
    return this.#files.delete(number);
  }
}

function checksumOf(bytes: Buffer): Buffer {
  const checksum = Buffer.alloc(checksumLength);
  checksum.writeUInt32BE(crc32(bytes));
  return checksum;
}

/** The keys of chunks in data folders of version 2. */
const formerKeys = { gte: '\x7fchunk/', lt: '\x7fchunk0' };

/** Moves the chunks of a data folder of version 2 from LevelDB to files. */
export async function moveChunksToFiles(store: ClearableStore, files: ChunkFiles): Promise<void> {
  let count = 0;
  for await (const [key, chunk] of store.iterator(formerKeys)) {
    await files.write(Number(key.slice(formerKeys.gte.length)), chunk);
    count++;
  }
  if (count > 0) await store.clear(formerKeys);
}
