/** Reads a record of LevelDB's write-ahead log: a batch of puts and deletions (leveldb/db/write_batch.cc). */
import { ByteReader } from './byte-reader.ts';

/** The key to which `LevelStore` writes the number of a batch. It sorts after all other keys. */
export const batchNumberKey = '\x7f~batch';

/** A batch starts with a sequence number (8 bytes) and the number of its operations (4). */
const headerSize = 12;
const putTag = 1;

export interface LevelBatch {
  /** Whether the batch contains a put. `LevelStore` syncs all such batches. */
  isSynced: boolean;
  number: number | undefined;
}

export function readLevelBatch(record: Buffer): LevelBatch {
  const batch: LevelBatch = { isSynced: false, number: undefined };
  const reader = new ByteReader(record.subarray(headerSize));
  while (!reader.atEnd) {
    const [tag, key] = [reader.byte(), reader.text()];
    if (tag !== putTag) continue;
    const value = reader.text();
    batch.isSynced = true;
    if (key.toString() === batchNumberKey) batch.number = Number(value.toString());
  }
  return batch;
}

/** Returns whether a batch begins with a put. The rest of the record may be damaged. */
export const beginsWithPut = (record: Buffer): boolean => record[headerSize] === putTag;
