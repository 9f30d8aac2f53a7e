/**
 * A store with sorted keys and the methods of LevelDB. It guarantees less than LevelDB does, so a log store that works
 * here works with most stores.
 */

export interface OrderedStore {
  /** Returns the value of a key, or `undefined` if it does not exist. */
  get(key: string): Promise<string | undefined>;

  /**
   * Runs the operations in order. When the promise resolves, readers see all of them. With `sync`, they are also
   * durable, and so is everything before them. A batch with `sync` can be empty.
   * Two batches that run at the same time can finish in any order.
   * After a power failure, everything durable exists. Of the later operations, only the first ones exist, and the last
   * of these can be torn: its value is cut off or ends in null characters (`\0`).
   * If a batch fails, for example because the disk is full, only its first operations exist, and the last of these can
   * be torn.
   * If only the process dies, everything that was done exists.
   */
  batch(operations: readonly Operation[], options?: WriteOptions): Promise<void>;

  /** Returns all keys in the range with their values, in order. Do not write before it has finished. */
  iterator(range?: Range): AsyncIterable<[key: string, value: string]>;
}

/** A key is not empty, and contains only ASCII characters. A value is any text. */
export type Operation =
  | {
      /** `put` writes a key, and `del` deletes it. */
      type: 'put';
      /** The key to change. */
      key: string;
      /** The new value. */
      value: string;
    }
  | {
      /** `put` writes a key, and `del` deletes it. */
      type: 'del';
      /** The key to change. */
      key: string;
    };

export interface WriteOptions {
  /** Whether the write must be on disk before its promise resolves. */
  sync?: boolean;
}

export interface Range {
  /** Includes only this key and the keys above it. */
  gte?: string;
  /** Includes only the keys below this one. */
  lt?: string;
  /** Whether to start with the last key. */
  reverse?: boolean;
}
