/** Defines one file of a submission, and the size limits of submissions. */
import { t } from '@weekend/messages/t';

export interface Entry {
  /** The path from the submission's root, with `/` as separator. */
  path: string;
  /** Whether a zip archive has the path in an unknown code page, so that its letters outside ASCII can be wrong. */
  hasCodePageName?: boolean;
  kind: 'file' | 'link' | 'other';
  /** The size of the file in bytes. */
  bytes: number;
  /** When the file was last changed, if the folder or archive says so. */
  modified?: Date | undefined;
  /** The order of the upload in the learning system. A later upload has a higher number. */
  upload?: number | undefined;
  /** The order of the attempt, if the names show it. A later attempt has a higher number, and replaces an earlier one. */
  attempt?: number | undefined;
  /** The time of the attempt as Blackboard writes it, such as `2026-12-18-10-30-00`. */
  submitted?: string | undefined;
  /** The file's own path, if it is not in an archive. */
  onDisk?: string;
  read(): Promise<Buffer>;
}

/** The reason why a submission or one of its stages cannot be graded: a sentence for the student, without the full stop. */
export class SubmissionError extends Error {
  override name = 'SubmissionError';
}

/** The maximum number of source files of a submission. */
export const maxSourceFiles = 20_000;

/** The maximum number of all files in a folder or an archive, which can be the download of a whole class. */
export const maxEntries = 1_000_000;

/** The maximum size of a stage's file, and of each file that it imports. */
export const maxFileBytes = 2 ** 20;

/** The maximum size of the archives of a submission that must be unpacked in memory. */
export const maxArchiveBytes = 512 * 2 ** 20;

export const tooManyFiles = (most: number): SubmissionError => new SubmissionError(t('hand-in-many-files', { most }));

/** Returns the normalized path of a file in an archive. Throws a `SubmissionError` if the path leads out of the archive. */
export function relativePath(path: string): string {
  const parts = path.split(/[\\/]/).filter((part) => part !== '' && part !== '.');
  const leavesFolder = parts.includes('..') || /^([\\/]|[A-Za-z]:)/.test(path) || path.includes('\0');
  if (leavesFolder) throw new SubmissionError(t('hand-in-outside', { file: shorten(path) }));
  return parts.join('/');
}

/** Shortens a file name for a message to 80 characters and removes control characters. */
export const shorten = (path: string): string =>
  (path.length > 80 ? `${path.slice(0, 79)}…` : path).replaceAll(/[^\x20-\x7e\u00a1-\uffff]/g, '?');

/** Describes an error for a student. A system error has only its code, because its message contains the mentor's path. */
export function reasonOf(error: unknown): string {
  const { path, code, message } = error as NodeJS.ErrnoException;
  return path !== undefined && code !== undefined ? code : message;
}
