/** Finds the files of a submission that a version of a stage's file imports. */
import { posix } from 'node:path';
import { followImports } from '../files/solution.ts';
import { decodeUnicode } from '../loader/decode-unicode.ts';
import type { Stage } from '../stages.ts';
import { type Entry, maxFileBytes } from './entry.ts';
import { copyNumber, withoutCopySuffix } from './file-names.ts';
import { sortByRank } from './rank.ts';

export interface SourceFile {
  entry: Entry;
  text: string;
}

/** The maximum number of files of a stage. */
export const maxStageFiles = 24;

/** Returns at most `maxStageFiles` files, by their paths from the folder of `main`. */
export async function findImported(
  stage: Stage,
  main: SourceFile,
  entries: readonly Entry[],
): Promise<Map<string, SourceFile>> {
  const find = finderOf(entries, main.entry);
  const inFolder = (path: string): string => posix.join(posix.dirname(main.entry.path), path);
  const files = new Map<string, SourceFile>();
  for (const path of followImports(inFolder(`${stage.name}.ts`), main.text, (each) => files.get(each)?.text)) {
    const entry = find(inFolder(path));
    // A damaged file matters only if this version is graded.
    if (entry) files.set(path, { entry, text: await readText(entry).catch(() => '') });
    if (files.size === maxStageFiles) break;
  }
  return files;
}

/** Returns an empty text for a link, and for a file that is too large. */
export const readText = async (entry: Entry): Promise<string> =>
  entry.kind === 'file' && entry.bytes <= maxFileBytes ? decodeUnicode(await entry.read()) : '';

/** Returns a function that finds an imported file. `main`: the stage's own file. */
function finderOf(entries: readonly Entry[], main: Entry): (path: string) => Entry | undefined {
  // On Windows and macOS, `./votes.ts` also imports `Votes.ts`.
  const keyOf = (path: string): string => withoutCopySuffix(path).normalize('NFC').toLowerCase();
  const versions = Map.groupBy(entries, ({ path }) => keyOf(path));
  return (path) => {
    const isRenamed = (each: Entry): boolean => each.path.toLowerCase() !== path.toLowerCase();
    // An import of `part-2.ts` never means `part.ts` or `part-1.ts`.
    const candidates = versions
      .get(keyOf(path))
      ?.filter((each) => !isRenamed(each) || withoutCopySuffix(path) === path);
    return sortByRank(candidates ?? [], (each) => [
      each.attempt ?? 0,
      each.upload ?? 0,
      isRenamed(each) && copyNumber(each.path) === copyNumber(main.path),
      !isRenamed(each),
      each.path === path,
      copyNumber(each.path),
    ])[0];
  };
}
