/** The files and drafts of one browser tab. A draft stays here until the server confirms that it is saved or discarded. */
import { batch, type Signal, signal } from '@preact/signals';
import {
  type DiskFile,
  type Draft,
  type DraftAction,
  type FileListing,
  holdsText,
  type WriteError,
  type WriteRequest,
} from '../../server/editor/types.ts';

type RequestError = WriteError | 'offline' | 'forbidden';

export interface FileServer {
  list(): Promise<FileListing>;
  /** Never rejects. */
  write(path: string, request: WriteRequest): Promise<{ file?: DiskFile; error?: RequestError }>;
}

export interface TabDraft extends Draft {
  /** Whether the server has a copy of the text. */
  isStored: boolean;
  /** Why the last request or the last save failed. A conflict is no error. */
  error?: Exclude<RequestError, 'changed'> | undefined;
}

export class TabFiles {
  readonly files: Signal<Readonly<Record<string, DiskFile>>> = signal({});
  readonly drafts: Signal<Readonly<Record<string, TabDraft>>> = signal({});
  readonly #tab: string = crypto.randomUUID();
  readonly #server: FileServer;
  readonly #pause: () => Promise<void>;
  readonly #pausedStores: Map<string, Promise<void>> = new Map();
  #queue: Promise<unknown> = Promise.resolve();

  /** `pause` waits between an edit and its request. All edits of a file in this time share the request. */
  constructor(server: FileServer, pause: () => Promise<void> = async () => {}) {
    this.#server = server;
    this.#pause = pause;
  }

  /**
   * Loads the files, and retries the drafts that the server does not have. With `adoptsDrafts`, the tab also shows the drafts
   * of other tabs and of earlier visits. It follows their changes until the student types.
   */
  load(adoptsDrafts: boolean): Promise<FileListing> {
    return this.#enqueue(async () => {
      const listing = await this.#server.list();
      const own = Object.entries(this.drafts.value).filter(([, { tab }]) => tab === this.#tab);
      const adopted = Object.entries(listing.drafts)
        .filter(([path]) => adoptsDrafts || path in this.drafts.value)
        .map(([path, draft]) => [path, { ...draft, isStored: true }]);
      batch(() => {
        this.files.value = listing.files;
        this.drafts.value = Object.fromEntries([...adopted, ...own]);
      });
      for (const path of Object.keys(this.drafts.value)) await this.#store(path);
      return listing;
    });
  }

  edit(
    path: string,
    text: string,
    base: string = this.drafts.value[path]?.base ?? this.#versionOf(path),
  ): Promise<void> {
    this.#setDraft(path, { ...this.drafts.value[path], text, base, tab: this.#tab, isStored: false });
    const stored =
      this.#pausedStores.get(path) ??
      this.#pause().then(() => {
        this.#pausedStores.delete(path);
        return this.#enqueue(() => this.#store(path));
      });
    this.#pausedStores.set(path, stored);
    return stored;
  }

  hasConflict(path: string): boolean {
    const draft = this.drafts.value[path];
    return draft !== undefined && draft.base !== this.#versionOf(path);
  }

  save(path: string): Promise<void> {
    return this.#enqueue(() => this.#send(path, { kind: 'save', replaces: this.drafts.value[path]?.base ?? '' }));
  }

  /** Ends a conflict in favour of the draft, unless the file has changed again. */
  overwrite(path: string): Promise<void> {
    const replaces = this.#versionOf(path);
    return this.#enqueue(() => this.#send(path, { kind: 'save', replaces }));
  }

  discard(path: string): Promise<void> {
    return this.#enqueue(() => this.#send(path, { kind: 'discard' }));
  }

  /** Makes an earlier text the draft, after the server has kept the current draft. */
  async restore(path: string, text: string): Promise<void> {
    const base = this.drafts.value[path]?.base;
    await this.discard(path);
    if (!(path in this.drafts.value)) await this.edit(path, text, base);
  }

  async #store(path: string): Promise<void> {
    const draft = this.drafts.value[path];
    // The server removes a draft that equals the file.
    if (draft && (!draft.isStored || holdsText(this.files.value[path], draft.text)))
      await this.#send(path, { kind: 'store' });
  }

  async #send(path: string, action: DraftAction): Promise<void> {
    const sent = this.drafts.value[path];
    if (!sent) return;
    const { file, error } = await this.#server.write(path, {
      text: sent.text,
      base: sent.base,
      tab: this.#tab,
      ...action,
    });
    // The student may have typed during the request.
    const draft = this.drafts.value[path] ?? sent;
    const isSaved = holdsText(file, sent.text);
    const failure = error === 'changed' ? undefined : error;
    const isStored = draft === sent && !failure;
    // A stored draft shows that the server is reachable, but not that it can write the file.
    const isStillRefused = action.kind === 'store' && draft.error !== 'offline' && draft.error !== 'forbidden';
    const shownError = failure ?? (isStillRefused ? draft.error : undefined);
    batch(() => {
      if (file) this.files.value = { ...this.files.value, [path]: file };
      const base = isSaved ? this.#versionOf(path) : draft.base;
      const isDone = isStored && (isSaved || action.kind === 'discard');
      this.#setDraft(path, isDone ? undefined : { ...draft, base, tab: this.#tab, isStored, error: shownError });
    });
  }

  #setDraft(path: string, draft: TabDraft | undefined): void {
    const { [path]: _, ...others } = this.drafts.value;
    this.drafts.value = draft ? { ...others, [path]: draft } : others;
  }

  #versionOf(path: string): string {
    return this.files.value[path]?.version ?? '';
  }

  /** Runs one request at a time, so that an old response never replaces a newer one. */
  #enqueue<Result>(request: () => Promise<Result>): Promise<Result> {
    const result = this.#queue.then(request, request);
    this.#queue = result;
    return result;
  }
}
