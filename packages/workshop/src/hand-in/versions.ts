/** Finds all versions of a stage's file in a submission, by name and by content, and chooses the one to grade. */
import { posix } from 'node:path';
import { stageExportName } from '@weekend/protocol';
import { stageOfName } from '../files/stage-of-name.ts';
import { type Stage, stages } from '../stages.ts';
import { isUntouched } from '../untouched-stub.ts';
import type { Entry } from './entry.ts';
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

/** Returns the versions. The first one is graded. */
export async function findVersions(stage: Stage, entries: readonly Entry[]): Promise<Version[]> {
  const code = ownFiles(entries).filter(({ path }) => isCodeName(path));
  const namedVersions = await readVersions(
    stage,
    code.filter(({ path }) => stageOfName(path) === stage),
    entries,
  );
  // A file with another name counts only if it is from a later attempt than all work under the stage's name.
  const attempt = Math.max(-1, ...namedVersions.filter(isWork).map(attemptOf));
  const unnamedFiles = code.filter((entry) => !stageOfName(entry.path) && attemptOf({ entry }) > attempt);
  const completeVersions = (await readVersions(stage, unnamedFiles.slice(0, maxSearched), entries)).filter(isWork);
  const importers = [...completeVersions, ...namedVersions].filter(({ modules }) => modules.length > 0);
  const isMain = (version: Version): boolean => canBeMain(stage, version, importers);
  return [...inOrder(stage, completeVersions.filter(isMain)), ...inOrder(stage, namedVersions.filter(isMain))];
}

/** Returns false for a module that has the stage's name or export, but is only a part of a solution. */
function canBeMain(stage: Stage, version: Version, importers: readonly Version[]): boolean {
  const { entry, text, isComplete } = version;
  // Of two files that import each other, either can be the main file.
  const isImported = importers.some((other) => imports(other, version) && !imports(version, other));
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

/** Returns the other solutions that could be meant as well as the chosen one, because they could be those of other students. */
export function findRivals(stage: Stage, chosen: Version, others: readonly Version[]): Entry[] {
  const codeOf = ({ text }: Version): string => text.replaceAll(/\s+/g, '');
  // Files below the stage's own folder are parts of one solution.
  const folderOf = ({ path }: Entry): string => `/${posix.dirname(path)}/`.split(`/${stage.folder}/`)[0] as string;
  const hasOwnName = ({ path }: Entry): boolean =>
    copyNumber(path) === 0 && !posix.basename(path).toLowerCase().startsWith(`${stage.name}.`);
  const { entry: own } = chosen;
  return others
    .filter((each) => isWork(each) && codeOf(each) !== codeOf(chosen))
    .map(({ entry }) => entry)
    .filter((entry) => entry.attempt === own.attempt && entry.upload === own.upload && !isBackup(entry))
    .filter((entry) => folderOf(entry) !== folderOf(own) || entry.path === own.path || [entry, own].every(hasOwnName));
}

async function readVersions(stage: Stage, candidates: readonly Entry[], entries: readonly Entry[]): Promise<Version[]> {
  const exportsStage = ({ text }: SourceFile): boolean => exportsName(text, stageExportName(stage.name));
  const versions: Version[] = [];
  let followed = 0;
  for (const entry of candidates) {
    const file = { entry, text: await readText(entry) };
    const isStub = isUntouched(stage, file.text);
    const hasExport = exportsStage(file);
    // A script that only uses the solution does not make it a module.
    const isFollowed = (hasExport || hasStageName(stage, entry)) && followed++ < maxFollowed;
    const modules = isFollowed ? [...(await findImported(stage, file, entries)).values()] : [];
    versions.push({
      ...file,
      modules,
      isStub,
      isComplete: hasExport || (modules.some(exportsStage) && hasStarExport(file.text)),
      isChanged: file.text.trim() !== '' && !isStub,
    });
  }
  return versions;
}

/** Copying, unpacking and `git clone` give files times that differ by less than this. */
export const clearlyNewerMs = 60_000;

/** Puts the file that `weekend grade` reads first, unless another one is clearly newer. */
function inOrder(stage: Stage, versions: readonly Version[]): Version[] {
  const sorted = sortByRank(versions, (version) => rankOf(stage, version));
  const [usual] = sorted;
  if (!usual) return [];
  const rivals = sorted.filter(
    (each) =>
      each === usual ||
      (each.isChanged &&
        each.isComplete &&
        !isBackup(each.entry) &&
        attemptOf(each) >= attemptOf(usual) &&
        (each.entry.upload ?? 0) >= (usual.entry.upload ?? 0)),
  );
  const newest = Math.max(...rivals.map(timeOf));
  const chosen = rivals.find((each) => newest - timeOf(each) < clearlyNewerMs) ?? usual;
  return [chosen, ...sorted.filter((each) => each !== chosen)];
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

const timeOf = ({ entry }: Version): number => entry.modified?.getTime() ?? 0;
