/** The student's files as the editor sees them. Each text that a write refuses or replaces stays in `.weekend/editor`. */
import { lstatSync } from 'node:fs';
import { join } from 'node:path';
import { withLock } from '@weekend/system/files/atomic-file';
import { listModules } from '@weekend/workshop/files/list-modules';
import type { StageOfCode } from '../code/stage-code.ts';
import { keepText, readDraft, readVersions, removeDraft, storeDraft } from './kept-texts.ts';
import { readSource, replaceSource, WriteRefused } from './source-file.ts';
import { isSourcePath, maxFileBytes } from './source-path.ts';
import {
  type DiskFile,
  type Draft,
  type FileListing,
  holdsText,
  type WriteError,
  type WriteRequest,
  type WriteResult,
} from './types.ts';
import type { Version } from './versions.ts';

export class StudentFiles {
  readonly #root: string;
  /** The path of each stage's own file. */
  readonly #mainFiles: readonly string[];
  readonly #folders: readonly string[];

  constructor(root: string, stages: readonly Pick<StageOfCode, 'name' | 'folder'>[]) {
    this.#root = root;
    this.#mainFiles = stages.map(({ folder, name }) => `exercises/${folder}/${name}.ts`);
    this.#folders = stages.map(({ folder }) => `exercises/${folder}/`);
  }

  list(): FileListing {
    const listing: FileListing = { root: this.#root, files: {}, drafts: {} };
    for (const folder of this.#folders) {
      const names = new Set([join(this.#root, folder), this.#keptFolder(folder)].flatMap(listModules));
      for (const path of [...names].map((name) => folder + name)) {
        const file = this.#tryRead(path);
        const draft = readDraft(this.#keptFolder(path));
        if (file?.version) listing.files[path] = file;
        if (draft) listing.drafts[path] = draft;
      }
    }
    return listing;
  }

  /** Includes the draft, because it can be that of another tab. */
  versions(path: string): Version[] {
    if (!this.#isSource(path)) return [];
    const draft = readDraft(this.#keptFolder(path));
    const versions = readVersions(this.#keptFolder(path));
    return draft ? [{ at: Date.now(), text: draft.text, reason: 'unsaved' }, ...versions] : versions;
  }

  /** Holds the same lock as `reset`, `undo` and other workbenches. */
  write(path: string, request: WriteRequest): WriteResult {
    if (!this.#isSource(path)) return { error: 'path' };
    if (Buffer.byteLength(request.text) > maxFileBytes) return { error: 'too-large' };
    try {
      return { file: withLock(join(this.#root, '.weekend'), () => this.#apply(path, request)) };
    } catch (cause) {
      const error = toWriteError(cause);
      if (error === 'failed') process.stderr.write(`Cannot write ${path}: ${cause}\n`);
      const file = this.#tryRead(path);
      return { error, ...(file && { file }) };
    }
  }

  #apply(path: string, request: WriteRequest): DiskFile {
    const kept = this.#keptFolder(path);
    storeDraft(kept, request);
    let file = this.#tryRead(path) ?? { text: '', version: '' };
    if (!holdsText(file, request.text)) {
      if (request.kind === 'store') return file;
      if (request.kind === 'discard') keepText(kept, 'unsaved', request.text);
      else file = this.#save(path, file, request);
    }
    removeDraft(kept);
    return file;
  }

  #save(path: string, old: DiskFile, { text, base, replaces }: Draft & { replaces: string }): DiskFile {
    const kept = this.#keptFolder(path);
    try {
      if (this.#hasLink(path)) throw new WriteRefused('path');
      if (old.version !== replaces) throw new WriteRefused('changed');
      keepText(kept, base === replaces ? 'earlier' : 'replaced', old.text);
      // Another editor with an outdated buffer can overwrite the new text without asking.
      keepText(kept, 'earlier', text);
      return replaceSource(join(this.#root, path), text, replaces);
    } catch (error) {
      keepText(kept, 'unsaved', text);
      throw error;
    }
  }

  /** Follows a symbolic link only for a stage's own file, as the grader does. */
  #tryRead(path: string): DiskFile | undefined {
    try {
      const isShown = this.#mainFiles.includes(path) || (this.#isSource(path) && !this.#hasLink(path));
      return isShown ? readSource(join(this.#root, path)) : undefined;
    } catch {
      return undefined;
    }
  }

  #isSource(path: string): boolean {
    return this.#folders.some((folder) => path.startsWith(folder) && isSourcePath(path.slice(folder.length)));
  }

  #hasLink(path: string): boolean {
    const parts = path.split('/');
    const ancestors = parts.map((_, i) => join(this.#root, ...parts.slice(0, i + 1)));
    return ancestors.some((each) => lstatSync(each, { throwIfNoEntry: false })?.isSymbolicLink());
  }

  #keptFolder(path: string): string {
    return join(this.#root, '.weekend', 'editor', path);
  }
}

function toWriteError(error: unknown): WriteError {
  if (error instanceof WriteRefused) return error.reason;
  const { code = '' } = error as NodeJS.ErrnoException;
  if (['ENOSPC', 'EDQUOT'].includes(code)) return 'disk-full';
  return ['EACCES', 'EPERM', 'EROFS'].includes(code) ? 'read-only' : 'failed';
}
