/** Names the pages of students, such as `3-ada.html`. A page keeps its name, because a mentor may have sent or linked it. */
import { existsSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { listFolder } from '@weekend/grading/list-folder';
import { tryRead } from '@weekend/system/files/atomic-file';
import { findEarlierRows } from '../marking/earlier-rows.ts';
import type { StudentRow } from './document.ts';

/** Gives each student their page of the last run, or the next free number. */
export function withPageNames(rows: readonly StudentRow[], last: readonly StudentRow[]): StudentRow[] {
  const earlierRows = findEarlierRows(rows, last);
  let number = highestNumber(last.map(pageName));
  return rows.map((row) => {
    const earlier = earlierRows.get(row);
    return { ...row, page: earlier ? pageName(earlier, last.indexOf(earlier)) : formatName(++number, row.student) };
  });
}

/** Returns the file name of a student's pages. Reports of 0.16.0 and earlier have no `page`, and used the position. */
export const pageName = ({ page, student }: StudentRow, index: number): string =>
  page && /^\d+-[^/\\]+\.html$/.test(page) ? page : formatName(index + 1, student);

/**
 * Deletes the `earlier` pages that are no longer `current`, and those that an interrupted run or an earlier release gave another
 * number. Keeps the mentor's own files.
 */
export function removeOutdatedPages(folder: string, current: readonly string[], earlier: readonly string[] = []): void {
  const known = [...current, ...earlier];
  const [students, highest] = [new Set(known.map(withoutNumber)), highestNumber(known)];
  for (const name of existsSync(folder) ? listFolder(folder) : []) {
    const isOutdated = !current.includes(name) && students.has(withoutNumber(name)) && numberOf(name) <= highest;
    if (isOutdated && isOurPage(join(folder, name))) rmSync(join(folder, name));
  }
}

export const isOurPage = (file: string): boolean => tryRead(file).includes('<title>Raft Weekend · ');

const numberOf = (name: string): number => Number.parseInt(name, 10);

const highestNumber = (names: readonly string[]): number => Math.max(0, ...names.map(numberOf));

const withoutNumber = (name: string): string => name.replace(/^[1-9]\d*/, '');

const formatName = (number: number, student: string): string => `${number}-${harmlessName(student)}.html`;

/** Converts a student's name to a text that is valid in file names on every system. */
const harmlessName = (student: string): string =>
  basename(student)
    .replaceAll(/[^\p{L}\p{N}._-]+/gu, '-')
    .slice(0, 60) || 'student';
