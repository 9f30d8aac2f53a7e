/** Finds all versions of a stage's file in a submission, by name and by content, and chooses the one to grade. */
import { posix } from 'node:path';
import { t } from '@weekend/messages/t';
import { stageExportName } from '@weekend/protocol';
import { formatSize } from '@weekend/system/format-size';
import { stageOfName } from '../files/stage-of-name.ts';
import { type Stage, stages } from '../stages.ts';
import { isUntouched } from '../untouched-stub.ts';
import { type Entry, SubmissionError } from './entry.ts';
import { copyNumber, isCodeName, ownFiles, withoutCopySuffix } from './file-names.ts';
import { findImported, readText, type SourceFile } from './imported-files.ts';
import { exportsName, hasStarExport, importsValues } from './module-links.ts';
import { type Rank, sortByRank } from './rank.ts';

interface Version extends SourceFile {
  /** The files that it imports. */
  modules: readonly SourceFile[];
  /** Whether the file exports all functions of the stage, as the stub does. */
  isComplete: boolean;
  isStub: boolean;
  /** Whether the file is readable, not empty, and differs from the stub. */
  isChanged: boolean;
}

/** The maximum number of files of a submission that are searched by content. */
const maxSearched = 500;

/** The maximum number of versions whose imports are read. */
const maxFollowed = 50;

/** The maximum size of the versions that one search keeps in memory, with the files that they import. */
const maxVersionBytes = 32 * 2 ** 20;

/** Returns the versions. The first one is graded. */
export async function findVersions(stage: Stage, entries: readonly Entry[]): Promise<Version[]> {
  const code = ownFiles(entries).filter(({ path }) => isCodeName(path));
  const namedFiles = code.filter(({ path }) => stageOfName(path) === stage);
  const namedVersions = await readVersions(stage, namedFiles, entries, () => true);

  // A file with another name counts only if it is from a later attempt than all work under the stage's name.
  const namedWork = namedVersions.filter((each) => isWork(each) || isExercise(stage, each));
  const attempt = Math.max(-1, ...namedWork.map(attemptOf));
  const unnamedFiles = code.filter((entry) => !stageOfName(entry.path) && attemptOf({ entry }) > attempt);
  const completeVersions = await readVersions(stage, unnamedFiles.slice(0, maxSearched), entries, isWork);

  const importers = [...completeVersions, ...namedVersions].filter(({ modules }) => modules.length > 0);
  return [completeVersions, namedVersions].flatMap((versions) =>
    sortByRank(
      versions.filter((version) => canBeMain(stage, version, importers)),
      (version) => rankOf(stage, version),
    ),
  );
}

/** Returns false for a module that has the stage's name or export, but is only a part of a solution. */
function canBeMain(stage: Stage, version: Version, importers: readonly Version[]): boolean {
  const { entry, text, isComplete } = version;
  // Of two files that import each other, either can be the main file.
  const isImported = importers
    .filter((other) => !isExercise(stage, version) || hasStageName(stage, other.entry))
    .some((other) => imports(other, version) && !imports(version, other));
  const extendsMain = !hasStageName(stage, entry) && importsValues(text, `./${stage.name}.ts`);
  const home = stages.filter(({ folder }) => entry.path.split('/').includes(folder));
  const isInOtherStage = home.length > 0 && !home.includes(stage);
  return !isImported && !extendsMain && (isComplete || !isInOtherStage);
}

const imports = ({ modules }: Version, other: Version): boolean =>
  modules.some(({ entry }) => entry.path === other.entry.path);

const hasStageName = ({ name }: Stage, { path }: Entry): boolean =>
  withoutCopySuffix(posix.basename(path).toLowerCase()) === `${name}.ts`;

const isWork = ({ isComplete, isChanged }: Version): boolean => isComplete && isChanged;

/** Returns whether this is a changed `03-election/election.ts`, the file that `weekend grade` reads. */
const isExercise = ({ folder, name }: Stage, { entry, isChanged }: Version): boolean =>
  isChanged && `/${entry.path.toLowerCase()}`.endsWith(`/${folder}/${name}.ts`);

/** Returns the other solutions over which the chosen one does not clearly win. Copying changes the times of files, so they decide nothing. */
export function findRivals(stage: Stage, chosen: Version, others: readonly Version[]): Entry[] {
  const codeOf = (version: Version): string =>
    [version, ...version.modules].map(({ text }) => text.replaceAll(/\s+/g, '')).join('\0');
  const code = codeOf(chosen);
  const { entry: own } = chosen;
  const workFolder = `/${posix.dirname(own.path)}/`.replace(/(?<=\/exercises\/)[^/]+\/$/, '');

  function loses({ entry }: Version): boolean {
    const isReplaced = entry.attempt !== own.attempt || (entry.upload ?? 0) < (own.upload ?? 0);
    const isScratch = isExercise(stage, chosen) && entry.path !== own.path && `/${entry.path}`.startsWith(workFolder);
    return isReplaced || isScratch || (isBackup(entry) && !isBackup(own));
  }

  return others.filter((each) => isWork(each) && !loses(each) && codeOf(each) !== code).map(({ entry }) => entry);
}

/** Returns the candidates that `isKept` accepts. Throws a `SubmissionError` if they are too large together. */
async function readVersions(
  stage: Stage,
  candidates: readonly Entry[],
  entries: readonly Entry[],
  isKept: (version: Version) => boolean,
): Promise<Version[]> {
  const exportsStage = ({ text }: SourceFile): boolean => exportsName(text, stageExportName(stage.name));
  const versions: Version[] = [];
  let followed = 0;
  let bytes = 0;
  for (const entry of candidates) {
    const file = { entry, text: await readText(entry) };
    const isStub = isUntouched(stage, file.text);
    const hasExport = exportsStage(file);
    // A script that only uses the solution does not make it a module.
    const isFollowed = (hasExport || hasStageName(stage, entry)) && followed++ < maxFollowed;
    const modules = isFollowed ? [...(await findImported(stage, file, entries)).values()] : [];
    const version: Version = {
      ...file,
      modules,
      isStub,
      isComplete: hasExport || (modules.some(exportsStage) && hasStarExport(file.text)),
      isChanged: file.text.trim() !== '' && !isStub,
    };
    if (!isKept(version)) continue;

    versions.push(version);
    for (const { text } of [file, ...modules]) bytes += Buffer.byteLength(text);
    if (bytes > maxVersionBytes)
      throw new SubmissionError(t('hand-in-many-versions', { name: stage.name, most: formatSize(maxVersionBytes) }));
  }
  return versions;
}

/** Returns the reasons to prefer a version, the strongest first. */
function rankOf(stage: Stage, { entry, isChanged, isComplete }: Version): Rank {
  const path = `/${entry.path.toLowerCase()}`;
  const name = `/${stage.name}.ts`;
  return [
    isChanged,
    isComplete || hasStageName(stage, entry),
    attemptOf({ entry }),
    hasStageName(stage, entry) ? (entry.upload ?? 0) : 0,
    !isBackup(entry),
    path.endsWith(name),
    path.endsWith(`/exercises/${stage.folder}${name}`),
    path.endsWith(`/${stage.folder}${name}`),
    copyNumber(path),
    -path.length,
  ];
}

const isBackup = ({ path }: Entry): boolean => /(?<!\p{L})(old|bak|backups?|orig)(?!\p{L})|~$/iu.test(path);

const attemptOf = ({ entry }: Pick<Version, 'entry'>): number => entry.attempt ?? 0;
