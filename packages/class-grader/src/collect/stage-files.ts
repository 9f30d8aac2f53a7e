/**
 * Collects the files of one stage from a submission: the stage's own file and the files that it imports from its folder. No other
 * files are copied.
 */

import { posix } from 'node:path';
import { t } from '@weekend/messages/t';
import type { Stage } from '@weekend/workshop/stages';
import { decodeText } from './decode-text.ts';
import { type Entry, formatSize, maxFileBytes, SubmissionError, shorten } from './entry.ts';
import { copyNumber } from './file-names.ts';
import { findVersions } from './versions.ts';

export interface StageFiles {
  /** Paths are relative to the stage's folder. The stage's own file comes first. */
  files: readonly { path: string; text: string }[];
  source: StageSource;
  /** Whether the student has not changed the stub. */
  isStub: boolean;
}

/** Which file of a submission was graded. The report shows it. */
export interface StageSource {
  /** The path in the submission. */
  file: string;
  /** Other versions of the same stage, which were not graded. */
  others: readonly string[];
}

/** The maximum number of files of a stage. */
const maxStageFiles = 24;

/**
 * Finds the files of a stage in a submission. Returns `undefined` if the stage was not submitted. Throws a
 * `SubmissionError` if it cannot be read.
 */
export async function findStageFiles(stage: Stage, entries: readonly Entry[]): Promise<StageFiles | undefined> {
  const [newest, ...older] = await findVersions(stage, entries);
  if (!newest) return undefined;
  const folder = posix.dirname(newest.entry.path) === '.' ? '' : `${posix.dirname(newest.entry.path)}/`;
  const fileName = `${folder}${stage.name}.ts`;
  const find = finderOf(entries, newest.entry);
  const texts = new Map<string, string>();
  const queue = [fileName];
  for (let path = queue.shift(); path !== undefined; path = queue.shift()) {
    const entry = path === fileName ? newest.entry : find(path);
    if (!entry || texts.has(path)) continue;
    if (texts.size === maxStageFiles)
      throw new SubmissionError(t('hand-in-many-parts', { file: `${stage.name}.ts`, most: maxStageFiles }));
    const text = await readSource(entry);
    texts.set(path, text);
    for (const specifier of relativeImports(text)) {
      const target = posix.join(posix.dirname(path), specifier);
      if (target.startsWith(folder)) queue.push(target);
    }
  }
  const others = older.filter(({ isComplete }) => isComplete).map(({ entry }) => shorten(entry.path));
  return {
    files: [...texts].map(([path, text]) => ({ path: path.slice(folder.length), text })),
    source: { file: shorten(newest.entry.path), others },
    isStub: newest.isStub,
  };
}

/** Matches what Canvas and browsers add to a name that they have seen before: `roles-1.ts`, `roles (1).ts`. */
const copySuffix = /(?:-\d+| ?\(\d+\))(?=\.[cm]?[jt]s$)/;

/** Returns a function that finds an imported file. `main`: the stage's own file. */
function finderOf(entries: readonly Entry[], main: Entry): (path: string) => Entry | undefined {
  const byPath = new Map(entries.map((entry) => [entry.path, entry]));
  // On Windows and macOS, `./votes.ts` also imports `Votes.ts`.
  const byLowerCase = new Map(entries.map((entry) => [entry.path.toLowerCase(), entry]));
  const copies = Map.groupBy(
    entries.filter(({ path }) => copySuffix.test(path)).sort((a, b) => copyNumber(b.path) - copyNumber(a.path)),
    ({ path }) => path.replace(copySuffix, '').toLowerCase(),
  );
  return (path) => {
    const renamed = copies.get(path.toLowerCase()) ?? [];
    const fromSameUpload = renamed.find((each) => copyNumber(each.path) === copyNumber(main.path));
    return fromSameUpload ?? byPath.get(path) ?? byLowerCase.get(path.toLowerCase()) ?? renamed[0];
  };
}

async function readSource({ path, kind, bytes, read }: Entry): Promise<string> {
  const file = shorten(path);
  if (kind === 'link') throw new SubmissionError(t('hand-in-link', { file }));
  if (kind === 'other') throw new SubmissionError(t('hand-in-no-file', { file }));
  const tooLarge = (size: number) =>
    new SubmissionError(t('hand-in-large', { file, size: formatSize(size), most: formatSize(maxFileBytes) }));
  if (bytes > maxFileBytes) throw tooLarge(bytes);
  const data = await read();
  if (data.length > maxFileBytes) throw tooLarge(data.length);
  return decodeText(data);
}

/** Returns the relative imports in the text, possibly also some from comments. Files that do not exist are skipped later. */
function relativeImports(text: string): string[] {
  const found = text.matchAll(/\b(?:from|import)\s*\(?\s*(['"])(\.{1,2}\/[^'"\n]{1,200}\.[cm]?[jt]s)\1/g);
  return [...found].map(([, , specifier]) => specifier as string);
}
