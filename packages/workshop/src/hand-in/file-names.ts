/** Classifies files of a submission by their names: archives, system files and stage files. */
import { posix } from 'node:path';
import { stageOfName } from '../files/stage-of-name.ts';
import type { Stage } from '../stages.ts';

export const isArchiveName = (path: string): boolean => /\.(zip|tar|tgz|gz|7z|rar|xz|bz2|tbz2?|txz)$/i.test(path);

/** Matches files that operating systems, editors and browsers create automatically. */
const systemFile = /^(\..*|~\$.*|ehthumbs.*\.db|thumbs\.db|desktop\.ini|icon\r|.*\.(tmp|part|crdownload|lnk|url))$/i;
const systemFolder = /^(__MACOSX|\$RECYCLE\.BIN|System Volume Information|@eaDir|lost\+found)$/i;

export const isSystemName = (name: string): boolean => systemFile.test(name) || systemFolder.test(name);

/** Matches a path in a generated folder that students submit by accident. Its files are neither read nor counted. */
export const isGeneratedPath = (path: string): boolean =>
  /(^|\/)(node_modules|\.git|\.weekend|\.turbo|__MACOSX)\//.test(path);

/**
 * Returns the files that the student may have written. The workshop's own folders contain files that are named like a stage.
 * A folder such as `solutions` is the workshop's only if other parts of the workshop are beside it.
 */
export function ownFiles<File extends { path: string }>(files: readonly File[]): File[] {
  const rootOf = (pattern: RegExp, { path }: File): string | undefined => pattern.exec(path)?.[1];
  const roots = new Set(files.flatMap((file) => rootOf(workshopMarker, file) ?? []));
  return files.filter(
    (file) => !file.path.split('/').some(isSystemName) && !roots.has(rootOf(workshopFile, file) ?? '/'),
  );
}

const workshopMarker = /^(|.*?\/)(exercises\/\d\d-|packages\/workshop\/|solutions\/\d\d-[^/]+\/(mutants|variants)\/)/;
const workshopFile = /^(|.*?\/)(solutions\/\d\d-|packages\/|docs\/)/;

/**
 * Returns whether this is a TypeScript file, including names that browsers and Windows change: `election.ts.txt`,
 * `election.ts(1)`.
 */
export const isCodeName = (path: string): boolean => {
  const name = posix.basename(path);
  return /\.([cm]?tsx?)\b|\.txt$/i.test(name) && !/\.(test|spec|suite|d)\.[cm]?tsx?\b/i.test(name);
};

/** Returns whether a student may have uploaded this file in place of the stage's: `election.test.ts`, `election.js`, `election.pdf`. */
export const isMistakenFor = (stage: Stage, path: string): boolean =>
  stageOfName(path) === stage &&
  !isCodeName(path) &&
  (/\.[cm]?[jt]sx?\b/i.test(posix.basename(path)) || posix.basename(path).toLowerCase().startsWith(`${stage.name}.`));

/** Returns the number of a copy: 2 for `election (2).ts` and `election-2.ts`, 1 for `election - Copy.ts`, 0 for other names. */
export function copyNumber(path: string): number {
  const name = posix.basename(path).normalize('NFKC');
  const number = /[\s(_-]v?(\d{1,3})\)?(?=\.|$)/i.exec(name)?.[1];
  if (number !== undefined) return Number(number);
  return /copy|kopie|copie|copia|コピー/i.test(name) ? 1 : 0;
}

/** Removes what Canvas, browsers and file managers add to a name that exists: `roles-1.ts`, `roles (1).ts`, `roles - Copy.ts`. */
export const withoutCopySuffix = (path: string): string =>
  path.replace(/(?:-\d+| ?\(\d+\)| (?:- )?(?:copy|kopie|copie|copia|コピー)(?: \d+)?)+(?=\.\w+$)/i, '');
