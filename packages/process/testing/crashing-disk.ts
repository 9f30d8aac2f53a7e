/**
 * A disk in memory with files and an ordered store. Each operation waits until the test completes it, so the test can stop the
 * process between any two of them.
 */
import type { FileHandle } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import type { ClearableStore, Operation, Range } from '@weekend/log-store';
import type { Random } from '@weekend/simulator';

/** A file or a folder. Only the first `synced` bytes are durable. */
interface Inode {
  content: Buffer;
  synced: number;
}

const systemError = (code: string): Error => Object.assign(new Error(code), { code });

export class CrashingDisk {
  /** Whether the next write finds the disk full. */
  isFull = false;
  readonly #random: Random;
  #names = new Map<string, Inode>();
  /** The names as they were at the last sync of their folder. */
  #durableNames = new Map<string, Inode>();
  /** Like LevelDB, the store syncs each batch, and keeps all of it or nothing. */
  readonly #keys = new Map<string, string>();
  #waiting: (() => void)[] = [];

  constructor(random: Random) {
    this.#random = random;
  }

  get isIdle(): boolean {
    return this.#waiting.length === 0;
  }

  /** Completes one of the waiting operations. */
  step(): void {
    this.#waiting.splice(this.#random.below(this.#waiting.length), 1)[0]?.();
  }

  /** The waiting operations never end. Written data stays, but is not yet durable. */
  killProcess(): void {
    this.#waiting = [];
  }

  /** Keeps or loses each unsynced name. The unsynced end of a file is cut off, and may contain zeros. */
  losePower(): void {
    this.killProcess();
    const names = new Map<string, Inode>();
    for (const path of [...new Set([...this.#names.keys(), ...this.#durableNames.keys()])].sort()) {
      const inode = this.#random.pick([this.#names, this.#durableNames]).get(path);
      const hasFolder = dirname(dirname(path)) === dirname(dirname(dirname(path))) || names.has(dirname(path));
      if (!inode || !hasFolder) continue;
      const content = Buffer.from(inode.content.subarray(0, this.#random.between(inode.synced, inode.content.length)));
      if (this.#random.happens(0.5)) content.fill(0, inode.synced);
      names.set(path, { content, synced: content.length });
    }
    this.#names = names;
    this.#durableNames = new Map(names);
  }

  /** The functions of `node:fs/promises` that the storage code uses. The data folder must be directly below the root. */
  readonly files = {
    mkdir: (path: string) => this.#run(() => (this.#names.has(path) ? undefined : this.#create(path) && path)),
    readdir: (folder: string) => this.#run(() => this.#namesIn(this.#names, folder).map((path) => basename(path))),
    readFile: (path: string) => this.#run(() => this.#find(path).content),
    rm: (path: string) => this.#run(() => this.#names.delete(path)),
    open: (path: string, flags: string) =>
      this.#run(() => {
        if (flags === 'r') return { sync: () => this.#run(() => this.#syncFolder(path)), close: async () => {} };
        return this.#handleOf((flags === 'a' && this.#names.get(path)) || this.#create(path));
      }),
  };

  readonly store: ClearableStore = {
    get: async (key) => this.#keys.get(key),
    batch: async (operations) => {
      await this.#run(() => this.#apply(operations));
      // The batch is durable before the caller knows it.
      await this.#run(() => {});
    },
    clear: (range) => this.store.batch(this.#entriesIn(range).map(([key]) => ({ type: 'del', key }))),
    iterator: (range) => ReadableStream.from(this.#entriesIn(range)),
  };

  #run<T>(operation: () => T): Promise<T> {
    return new Promise((resolve, reject) => {
      this.#waiting.push(() => {
        try {
          resolve(operation());
        } catch (error) {
          reject(error);
        }
      });
    });
  }

  #handleOf(inode: Inode): Partial<Record<keyof FileHandle, unknown>> {
    const append = (bytes: Buffer): number => {
      const length = this.isFull ? this.#random.below(bytes.length) : bytes.length;
      this.isFull = false;
      inode.content = Buffer.concat([inode.content, bytes.subarray(0, length)]);
      return length;
    };
    return {
      // As in Linux, a write of only a part reports no error.
      writev: (parts: Buffer[]) => this.#run(() => ({ bytesWritten: append(Buffer.concat(parts)) })),
      writeFile: (bytes: Buffer) =>
        this.#run(() => {
          this.isFull ||= inode.content.length > inode.synced && this.#random.happens(0.5);
          if (append(bytes) < bytes.length) throw systemError('ENOSPC');
        }),
      datasync: () => this.#run(() => (inode.synced = inode.content.length)),
      close: async () => {},
    };
  }

  #create(path: string): Inode {
    const inode = { content: Buffer.alloc(0), synced: 0 };
    this.#names.set(path, inode);
    return inode;
  }

  #find(path: string): Inode {
    const inode = this.#names.get(path);
    if (!inode) throw systemError('ENOENT');
    return inode;
  }

  #namesIn(names: ReadonlyMap<string, Inode>, folder: string): string[] {
    return [...names.keys()].filter((path) => dirname(path) === folder);
  }

  #syncFolder(folder: string): void {
    for (const path of this.#namesIn(this.#durableNames, folder)) this.#durableNames.delete(path);
    for (const path of this.#namesIn(this.#names, folder)) this.#durableNames.set(path, this.#find(path));
  }

  #apply(operations: readonly Operation[]): void {
    if (this.isFull) {
      this.isFull = false;
      throw systemError('ENOSPC');
    }
    for (const operation of operations)
      if (operation.type === 'put') this.#keys.set(operation.key, operation.value);
      else this.#keys.delete(operation.key);
  }

  #entriesIn({ gte = '', lt = '\uffff', reverse }: Range = {}): [string, string][] {
    const found = [...this.#keys].filter(([key]) => key >= gte && key < lt).sort(([a], [b]) => (a < b ? -1 : 1));
    return reverse ? found.reverse() : found;
  }
}
