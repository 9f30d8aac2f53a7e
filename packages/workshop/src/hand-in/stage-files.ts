/**
 * Collects the files of one stage from a submission: the stage's own file and the files that it imports from its folder. No other
 * files are copied.
 */

import { t } from '@weekend/messages/t';
import { formatExcess } from '@weekend/system/format-size';
import { decodeUnicode } from '../loader/decode-unicode.ts';
import type { Stage } from '../stages.ts';
import { type Entry, maxFileBytes, SubmissionError, shorten } from './entry.ts';
import { findImported, maxStageFiles, type SourceFile } from './imported-files.ts';
import { findRivals, findVersions } from './versions.ts';

export interface StageFile extends SourceFile {
  /** The path from the stage's folder, as the solution imports it. */
  path: string;
}

export interface StageFiles {
  /** The stage's own file comes first. */
  files: readonly StageFile[];
  source: StageSource;
  /** Whether the student has not changed the stub. */
  isStub: boolean;
  /** The paths of other solutions that could be meant as well. */
  rivals: readonly string[];
  /** The last attempt that contains one of the files, or 0. */
  lastAttempt: number;
}

/** Which file of a submission was graded. The report shows it. */
export interface StageSource {
  /** The path in the submission. */
  file: string;
  /** Other versions of the same stage, which were not graded. */
  others: readonly string[];
  /** `file` and `others`, each with the time or the number of its upload. Present only if two paths are equal. */
  labels?: readonly string[];
  /** The attempts that contain the graded files. Empty if the names show no attempts. */
  attempts?: readonly number[];
}

/**
 * Finds the files of a stage in a submission. Returns `undefined` if the stage was not submitted. Throws a
 * `SubmissionError` if it cannot be read. If several attempts have the same solution, the earliest one counts.
 * `chosen`: the path of the version that the teacher has chosen.
 */
export async function findStageFiles(
  stage: Stage,
  entries: readonly Entry[],
  chosen?: string,
): Promise<StageFiles | undefined> {
  const latest = await findLatest(stage, entries, chosen);
  if (!latest || latest.rivals.length > 0) return latest;

  const attempts = [...new Set(entries.map(({ attempt = 0 }) => attempt))].sort((a, b) => a - b);
  for (const until of attempts.filter((each) => each < latest.lastAttempt)) {
    const submitted = entries.filter(({ attempt = 0 }) => attempt <= until);
    const earlier = await findLatest(stage, submitted, chosen).catch(ignoreUnreadable);
    if (earlier?.rivals.length === 0 && textOf(earlier) === textOf(latest))
      return { ...earlier, lastAttempt: latest.lastAttempt };
  }
  return latest;
}

function ignoreUnreadable(error: unknown): undefined {
  if (!(error instanceof SubmissionError)) throw error;
}

const textOf = ({ files }: StageFiles): string =>
  JSON.stringify(files.map(({ path, text }) => [path, text.replaceAll('\r\n', '\n').trimEnd()]));

async function findLatest(stage: Stage, entries: readonly Entry[], chosen?: string): Promise<StageFiles | undefined> {
  const versions = await findVersions(stage, entries);
  const newest = chosen === undefined ? versions[0] : findChosen(versions, chosen);
  if (!newest) return undefined;
  const older = versions.filter((each) => each !== newest);
  const solution = await readStageFiles(stage, newest, entries);
  const attempts = [...new Set(solution.flatMap(({ entry }) => entry.attempt ?? []))];
  const names = nameVersions([newest, ...older.filter(({ isComplete }) => isComplete)]);
  return {
    files: solution,
    source: { ...names, attempts },
    isStub: newest.isStub,
    rivals: chosen === undefined ? findRivals(stage, newest, older).map(({ path }) => shorten(path)) : [],
    lastAttempt: Math.max(0, ...attempts),
  };
}

/** Returns the first version with this path, in full or as the reports show it. Throws a `SubmissionError` if there is none. */
function findChosen<Version extends SourceFile>(versions: readonly Version[], chosen: string): Version {
  const paths = versions.map(({ entry }) => entry.path);
  const fitting = paths.filter((path) => [path, shorten(path)].some((each) => each.normalize() === chosen.normalize()));
  const version = new Set(fitting).size === 1 && versions.find(({ entry }) => entry.path === fitting[0]);
  if (version) return version;
  throw new SubmissionError(t('hand-in-no-version', { file: chosen, versions: paths.map(shorten).join(', ') || '–' }));
}

/** Reads the file `main` and the files that it imports. Throws a `SubmissionError` if they exceed a limit. */
export async function readStageFiles(stage: Stage, main: SourceFile, entries: readonly Entry[]): Promise<StageFile[]> {
  const name = `${stage.name}.ts`;
  const solution = new Map([[name, main], ...(await findImported(stage, main, entries))]);
  if (solution.size > maxStageFiles)
    throw new SubmissionError(t('hand-in-many-parts', { file: name, most: maxStageFiles }));

  const files: StageFile[] = [];
  for (const [path, { entry }] of solution) files.push({ path, entry, text: await readSource(entry) });
  return files;
}

/** Names the graded version, which comes first, and the others. An upload that is in several downloads is named once. */
function nameVersions(versions: readonly SourceFile[]): StageSource {
  const uploads = new Map(versions.map(({ entry, text }) => [`${labelOf(entry)}\0${text}`, entry]));
  const entries = [...uploads.values()];
  const paths = entries.map(({ path }) => shorten(path));
  const [file = '', ...others] = paths;
  const hasEqualPaths = new Set(paths).size < paths.length;
  return hasEqualPaths ? { file, others, labels: entries.map(labelOf) } : { file, others };
}

/** Adds what the learning system has put into the file's name: Blackboard's time, or Canvas's number of the upload. */
function labelOf({ path, submitted, upload }: Entry): string {
  const origin = submitted?.replace(/-(\d\d)-(\d\d)-(\d\d)$/, ' $1:$2:$3') ?? (upload && `#${upload}`);
  return origin ? `${shorten(path)} (${origin})` : shorten(path);
}

async function readSource({ path, kind, bytes, read }: Entry): Promise<string> {
  const file = shorten(path);
  if (kind === 'link') throw new SubmissionError(t('hand-in-link', { file }));
  if (kind === 'other') throw new SubmissionError(t('hand-in-no-file', { file }));
  const tooLarge = (size: number) =>
    new SubmissionError(t('hand-in-large', { file, ...formatExcess(size, maxFileBytes) }));
  if (bytes > maxFileBytes) throw tooLarge(bytes);
  const data = await read();
  if (data.length > maxFileBytes) throw tooLarge(data.length);
  return decodeUnicode(data);
}
