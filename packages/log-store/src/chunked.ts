/**
 * Stores the chunks of a large field, such as a snapshot, outside the log. The student's log store saves only their numbers. So
 * the field can be longer than the longest possible text, and most chunks are on the disk before the save that needs them.
 */
import type { Changes } from '@weekend/protocol';
import type { CompactedLog } from './compacting.ts';
import type { OpenedLog, Saved } from './log-store.ts';
import type { ClearableStore } from './store-parts.ts';

export interface ChunkStore {
  /** Returns the numbers of all chunks, also of those that a crash interrupted. */
  list(): Promise<readonly number[]>;
  /** Rejects if the chunk is missing or damaged. */
  read(number: number): Promise<string>;
  /** Resolves when the chunk is durable. */
  write(number: number, chunk: string): Promise<void>;
  delete(number: number): Promise<void>;
}

/** The field with the chunks, and the name of the list in it: the chunks are in `saved[field][list]`. */
export interface ChunkedField {
  readonly field: string;
  readonly list: string;
}

export interface ChunkedLog extends OpenedLog {
  /** Saves as `OpenedLog` does, but the caller must not change `changes` afterwards. */
  save(changes: Changes<Saved>): Promise<void>;
  /** Writes the chunks that a later save will contain. The list usually grows from call to call. */
  writeAhead(chunks: readonly string[]): void;
  /** Resolves when all chunks of earlier calls are durable, or could not be written. */
  chunksWritten(): Promise<void>;
}

export const chunkedLogStore = (
  logStore: { open(store: ClearableStore): Promise<CompactedLog> },
  name: ChunkedField,
  chunkStore: ChunkStore,
) => ({
  async open(store: ClearableStore): Promise<ChunkedLog> {
    const log = await logStore.open(store);
    const numbers = listIn<number>(log.saved, name) ?? [];
    const saved: NumberedChunk[] = [];
    for (const number of numbers) saved.push({ number, chunk: await chunkStore.read(number) });
    await deleteOthers(chunkStore, numbers);
    if (saved.length > 0)
      Object.assign(log.saved[name.field] as object, { [name.list]: saved.map(({ chunk }) => chunk) });
    return new OpenedChunkedLog(log, chunkStore, name, saved);
  },
});

/** A chunk, and its number in the store. */
interface NumberedChunk {
  readonly number: number;
  readonly chunk: string;
}

class OpenedChunkedLog implements ChunkedLog {
  readonly saved: Saved;
  readonly #log: CompactedLog;
  readonly #chunkStore: ChunkStore;
  readonly #name: ChunkedField;
  /** The chunks of the last save. */
  #saved: readonly NumberedChunk[];
  /** The chunks of the last `writeAhead`. */
  #ahead: NumberedChunk[] = [];
  #next: number;
  /** Resolves when all chunks are durable. */
  #written: Promise<void> = Promise.resolve();
  #cleanup: Promise<void> = Promise.resolve();

  constructor(log: CompactedLog, chunkStore: ChunkStore, name: ChunkedField, saved: readonly NumberedChunk[]) {
    this.saved = log.saved;
    this.#log = log;
    this.#chunkStore = chunkStore;
    this.#name = name;
    this.#saved = saved;
    this.#next = Math.max(-1, ...saved.map(({ number }) => number)) + 1;
  }

  writeAhead(chunks: readonly string[]): void {
    // Keeps the chunks of a list that is complete, because the save that contains them follows.
    if (chunks.length === 0) return;
    if (chunks.length < this.#ahead.length || chunks[0] !== this.#ahead[0]?.chunk) this.#ahead = [];
    for (let i = this.#ahead.length; i < chunks.length; i++) this.#ahead.push(this.#write(chunks[i] as string));
  }

  async chunksWritten(): Promise<void> {
    await this.#written.catch(() => {});
  }

  save(changes: Changes<Saved>): Promise<void> {
    const chunks = listIn<string>(changes, this.#name);
    if (!chunks) return this.#log.save(changes);
    this.#saved = chunks.map((chunk, i) => this.#find(chunk, i) ?? this.#write(chunk));
    // This save deletes all other chunks, also those that were written ahead for another list. Later saves cannot use them.
    this.#ahead = [];
    const numbers = this.#saved.map(({ number }) => number);
    const { field, list } = this.#name;
    const small = { ...changes, [field]: { ...(changes[field] as object), [list]: numbers } };
    const end = this.#next;
    return this.#log.save(small, this.#written).then(() => this.#deleteOthers(numbers, end));
  }

  async close(): Promise<void> {
    await this.#log.close();
    await this.chunksWritten();
    await this.#cleanup;
  }

  /** Returns the chunk at this position of the list if it is in the store, or will be when `#written` resolves. */
  #find(chunk: string, position: number): NumberedChunk | undefined {
    return [this.#ahead[position], this.#saved[position]].find((known) => known?.chunk === chunk);
  }

  #write(chunk: string): NumberedChunk {
    const number = this.#next++;
    this.#written = this.#written.then(() => this.#chunkStore.write(number, chunk));
    // Ignores an error here, because the next save with chunks reports it.
    this.#written.catch(() => {});
    return { number, chunk };
  }

  /** Deletes the chunks before number `end` that the last save does not contain. */
  #deleteOthers(numbers: readonly number[], end: number): void {
    this.#cleanup = this.#cleanup
      .then(() => deleteOthers(this.#chunkStore, numbers, end))
      // If the deletion fails, the next start deletes these chunks.
      .catch(() => {});
  }
}

function listIn<T>(saved: Changes<Saved>, { field, list }: ChunkedField): readonly T[] | undefined {
  const value = saved[field] as Record<string, unknown> | null | undefined;
  return Array.isArray(value?.[list]) ? value[list] : undefined;
}

/** Deletes all chunks before number `end` except for those in `kept`. */
async function deleteOthers(
  chunkStore: ChunkStore,
  kept: readonly number[],
  end = Number.POSITIVE_INFINITY,
): Promise<void> {
  const needed = new Set(kept);
  for (const number of await chunkStore.list())
    if (number < end && !needed.has(number)) await chunkStore.delete(number);
}
