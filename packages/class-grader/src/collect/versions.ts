/** Finds all versions of a stage's file in a submission, by name and by content, and chooses the one to grade. */
import { stageExportName } from '@weekend/protocol';
import type { Stage } from '@weekend/workshop/stages';
import { isUntouched } from '@weekend/workshop/untouched-stub';
import { decodeText } from './decode-text.ts';
import { type Entry, maxFileBytes } from './entry.ts';
import { copyNumber, isCodeName, isIgnoredPath, stageOfName } from './file-names.ts';

interface Version {
  entry: Entry;
  /** Whether the file exports all functions of the stage, as the stub does. */
  isComplete: boolean;
  isStub: boolean;
  /** Whether the file is readable, not empty, and differs from the stub. */
  isChanged: boolean;
}

/** The maximum number of files of a submission that are searched by content. */
const maxSearched = 500;

/** Returns the versions. The first one is graded. */
export async function findVersions(stage: Stage, entries: readonly Entry[]): Promise<Version[]> {
  const code = entries.filter(({ path }) => isCodeName(path) && !isIgnoredPath(path));
  const namedVersions = await readVersions(
    stage,
    code.filter(({ path }) => stageOfName(path) === stage),
  );
  if (namedVersions.some(({ isComplete, isChanged }) => isComplete && isChanged)) return inOrder(stage, namedVersions);
  const unnamedFiles = code.filter(({ path }) => !stageOfName(path)).slice(0, maxSearched);
  const completeVersions = (await readVersions(stage, unnamedFiles)).filter(
    ({ isComplete, isChanged }) => isComplete && isChanged,
  );
  return [...inOrder(stage, completeVersions), ...inOrder(stage, namedVersions)];
}

async function readVersions(stage: Stage, entries: readonly Entry[]): Promise<Version[]> {
  const exported = stageExportName(stage.name);
  const exportsStage = new RegExp(
    `\\bexport\\s+(const|let|var|function|class)\\s+${exported}\\b|\\bexport\\s*\\{[^}]*\\b${exported}\\b`,
  );
  const versions: Version[] = [];
  for (const entry of entries) {
    const text = entry.kind === 'file' && entry.bytes <= maxFileBytes ? decodeText(await entry.read()) : '';
    const isStub = isUntouched(stage, text);
    versions.push({ isStub, entry, isComplete: exportsStage.test(text), isChanged: text.trim() !== '' && !isStub });
  }
  return versions;
}

/** Copying, unpacking and `git clone` give files times that differ by less than this. */
const clearlyNewerMs = 60_000;

/** Puts the file that `weekend grade` reads first, unless another one is clearly newer. */
function inOrder(stage: Stage, versions: readonly Version[]): Version[] {
  const sorted = versions
    .map((version) => ({ version, rank: rankOf(stage, version) }))
    .sort((a, b) => a.rank.map((value, i) => (b.rank[i] as number) - value).find((difference) => difference !== 0) ?? 0)
    .map(({ version }) => version);
  const [usual] = sorted;
  if (!usual) return [];
  const rivals = sorted.filter(
    (each) =>
      each === usual ||
      (each.isChanged &&
        each.isComplete &&
        !isBackup(each.entry) &&
        (each.entry.upload ?? 0) >= (usual.entry.upload ?? 0)),
  );
  const newest = Math.max(...rivals.map(timeOf));
  const chosen = rivals.find((each) => newest - timeOf(each) < clearlyNewerMs) ?? usual;
  return [chosen, ...sorted.filter((each) => each !== chosen)];
}

/** Returns the reasons to prefer a version, the strongest first. */
function rankOf(stage: Stage, { entry, isChanged, isComplete }: Version): number[] {
  const path = `/${entry.path.toLowerCase()}`;
  const name = `/${stage.name}.ts`;
  // Canvas adds `-1` to the name when a student uploads a file again.
  const isUpload = path.replace(/-\d+\.ts$/, '.ts').endsWith(name);
  return [
    isChanged,
    isComplete || path.endsWith(name),
    isUpload ? (entry.upload ?? 0) : 0,
    !isBackup(entry),
    path.endsWith(name),
    path.endsWith(`/exercises/${stage.folder}${name}`),
    path.endsWith(`/${stage.folder}${name}`),
    copyNumber(path),
    -path.length,
  ].map(Number);
}

const isBackup = ({ path }: Entry): boolean => /(?<!\p{L})(old|bak|backups?|orig)(?!\p{L})|~$/iu.test(path);

const timeOf = ({ entry }: Version): number => entry.modified?.getTime() ?? 0;
