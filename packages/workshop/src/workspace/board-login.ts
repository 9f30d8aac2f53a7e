/** Stores which board this computer has joined, its keys, and when the student started the current step. */
import { existsSync, realpathSync, renameSync, statSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { t } from '@weekend/messages/t';
import { tryReadJson, writeFileAtomic } from '@weekend/system/files/atomic-file';
import { root } from '@weekend/system/paths';
import { weekendCommand } from '@weekend/system/terminal/command-line';

export interface Keys {
  /** The public key, which the student's computer sends to the board. */
  publicKey: string;
  /** The private key, which never leaves the student's computer. */
  privateKey: string;
}

/** What a student's computer stores about its board. */
export interface BoardLogin {
  /** The board's address, such as `http://192.168.1.20:4870`. */
  url: string;
  name: string;
  keys: Keys;
}

export const fileProblems = ['does-not-load', 'hangs', 'crashes', 'breaks-rule'] as const;
export type FileProblem = (typeof fileProblems)[number];

export interface SavedBoardLogin {
  membership: BoardLogin;
  /** Identifies the folder that has joined. Missing in files of 0.6.0 and earlier. */
  folderId?: string;
  /** The computer and the path of that folder. */
  folderPlace?: string;
  /** The number of the last report to the board. Each report has a higher number than the one before. */
  number: number;
  /** The current milestone, and the start of its step in milliseconds since 1970. */
  on?: { stage: string; milestone: string; since: number; problem?: FileProblem; broken?: string; isOnBreak?: true };
  /** Whether the board did not respond to the last report. */
  saidThatItIsSilent?: boolean;
}

const inHome = join(root, '.weekend', 'membership.json');

/**
 * Reads which board this computer has joined. Returns undefined if there is none or the file is damaged. Joining again
 * repairs the file.
 */
export function readBoardLogin(file = inHome): SavedBoardLogin | undefined {
  return tryReadJson(file) as SavedBoardLogin | undefined;
}

/** Saves the data. Only the owner can read the file, because it contains the key that signs reports. */
export function saveBoardLogin(membership: SavedBoardLogin, file = inHome): void {
  writeFileAtomic(file, `${JSON.stringify(membership, null, 2)}\n`);
}

/** Stops the reports. Keeps the keys in another file, so that the student gets the same row if they join again. */
export function endBoardLogin(file = inHome): void {
  if (existsSync(file)) renameSync(file, formerFile(file));
}

export const readFormerBoardLogin = (): SavedBoardLogin | undefined => readBoardLogin(formerFile(inHome));

/** Returns a warning in a copy of the folder that has joined, because the keys may be a classmate's. */
export const warnIfCopied = (saved: SavedBoardLogin | undefined): string | undefined =>
  saved && isCopied(saved)
    ? t('board-copied', { name: saved.membership.name, command: `${weekendCommand()} leave` })
    : undefined;

/** Returns whether another folder has joined with these keys. Also compares the place, because some file systems have no stable ids. */
export function isCopied({ folderId, folderPlace }: SavedBoardLogin): boolean {
  const here = identifyFolder();
  return folderPlace !== undefined && folderPlace !== here.folderPlace && folderId !== here.folderId;
}

/** The id changes if the student's folder is copied, but not if it is renamed. */
export function identifyFolder(): Required<Pick<SavedBoardLogin, 'folderId' | 'folderPlace'>> {
  const { ino, birthtimeNs } = statSync(root, { bigint: true });
  return { folderId: `${ino}-${birthtimeNs}`, folderPlace: `${hostname()}:${realpathSync(root)}` };
}

const formerFile = (file: string): string => file.replace(/\.json$/, '-left.json');
