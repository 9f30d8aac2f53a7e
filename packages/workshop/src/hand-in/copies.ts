/** Keeps copies of the hand-ins that cannot run where they are. A copy stays, because printed commands and clusters name it. */
import { createHash } from 'node:crypto';
import { dirname, join, resolve } from 'node:path';
import { readTextIfExists, writeFileAtomic } from '@weekend/system/files/atomic-file';
import { displayPath, root } from '@weekend/system/paths';

/** The folder of all copies, as a path from the root of the repository. */
export const copiesFolder: string = '.weekend/hand-ins';

/** Up to release 0.22.0, the copies for Docker were here. Clusters and compose files of that time still name them. */
export const oldCopiesFolder: string = 'exercises/.hand-ins';

/** Contains the path of the hand-in. `.dockerignore` keeps it out of images. */
const originName: string = 'origin.txt';

export interface StageCopy {
  /** The path of the hand-in. */
  origin: string;
  /** The file of `--protocol` belongs to no real stage. */
  stage: { name: string; folder: string };
  /** The main file in the stage's folder. The default is `NAME.ts`. */
  main?: string;
  files: readonly { path: string; text: string }[];
}

/** Copies these stages into one folder, and returns the path of each stage's own file. Equal files get the same path. */
export function saveCopies(copies: readonly StageCopy[]): string[] {
  const sourceOf = (origin: string): string => findOrigin(resolve(origin)) ?? resolve(origin);
  const contents = copies.flatMap(({ origin, files }) => [
    sourceOf(origin),
    files.map(({ path, text }) => [path, text]),
  ]);
  const hash = createHash('sha256').update(JSON.stringify(contents)).digest('hex').slice(0, 12);

  return copies.map(({ origin, stage, files, main = `${stage.name}.ts` }) => {
    const folder = join(root, copiesFolder, hash, stage.folder);
    writeFileAtomic(join(folder, originName), sourceOf(origin));
    for (const { path, text } of files) writeFileAtomic(join(folder, path), text);
    return join(folder, main);
  });
}

/** Returns the folder of the copy to which a stage's own file belongs, as a path from the root of the repository. */
export function findCopyFolder(file: string): string | undefined {
  const folder = displayPath(dirname(dirname(resolve(root, file))));
  return [copiesFolder, oldCopiesFolder].includes(dirname(folder)) ? folder : undefined;
}

/** Returns the hand-in from which a stage's own file was copied, or `undefined` if the file is no copy. */
export function findOrigin(file: string): string | undefined {
  const folder = findCopyFolder(file);
  // An old copy has only one stage, and its origin is beside the stage's folder.
  return (
    folder && (readTextIfExists(join(dirname(file), originName)) ?? readTextIfExists(join(root, folder, originName)))
  );
}

/** Returns the path that messages show for a stage's own file. For a copy, it is the path of the hand-in. */
export const displaySource = (file: string): string => findOrigin(file) ?? displayPath(file);
