/** The requests and responses of the editor. All paths begin at the repository's root. */

export interface DiskFile {
  /** The text, with `\n` as its line end. */
  text: string;
  /** A hash of the bytes. Empty if the file does not exist. */
  version: string;
}

export const holdsText = (file: DiskFile | undefined, text: string): boolean =>
  file?.text === text && file.version !== '';

/** A text that is not saved yet. */
export interface Draft {
  text: string;
  /** The version of the file from which the student started. */
  base: string;
  /** The id of the browser tab that wrote the text. */
  tab: string;
}

export interface FileListing {
  /** The repository's folder. */
  root: string;
  files: Record<string, DiskFile>;
  drafts: Record<string, Draft>;
}

/** What to do with a draft. `replaces` differs from its `base` if the student has chosen the draft in a conflict. */
export type DraftAction = { kind: 'store' } | { kind: 'discard' } | { kind: 'save'; replaces: string };

export type WriteRequest = Draft & DraftAction;

export type WriteError = 'changed' | 'path' | 'too-large' | 'encoding' | 'read-only' | 'disk-full' | 'failed';

export interface WriteResult {
  /** The file after the request. */
  file?: DiskFile;
  error?: WriteError;
}
