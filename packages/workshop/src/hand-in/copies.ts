/** Keeps copies of the hand-ins that cannot run where they are. A copy stays, because printed commands and clusters name it. */
import { createHash } from 'node:crypto';
import { dirname, join, resolve } from 'node:path';
import { readTextIfExists, writeFileAtomic } from '@weekend/system/files/atomic-file';
import { root } from '@weekend/system/paths';
import type { Stage } from '../stages.ts';
import type { StageFile } from './stage-files.ts';

/** Where the code will run. */
export type Destination = 'computer' | 'image';

/** The Docker image contains `exercises`, but not `.weekend`. */
const folders: Readonly<Record<Destination, string>> = {
  computer: join(root, '.weekend', 'hand-ins'),
  image: join(root, 'exercises', '.hand-ins'),
};

const originName: string = 'origin.txt';

/** Copies the files of a stage from the hand-in `origin`, and returns the path of the stage's own file. Equal files get the same path. */
export function saveCopy(
  origin: string,
  stage: Stage,
  files: readonly Pick<StageFile, 'path' | 'text'>[],
  destination: Destination,
): string {
  const source = findOrigin(resolve(origin)) ?? resolve(origin);
  const contents = JSON.stringify([source, files.map(({ path, text }) => [path, text])]);
  const hash = createHash('sha256').update(contents).digest('hex').slice(0, 12);
  const folder = join(folders[destination], hash);

  writeFileAtomic(join(folders[destination], '.gitignore'), '*\n');
  writeFileAtomic(join(folder, originName), source);
  for (const { path, text } of files) writeFileAtomic(join(folder, stage.folder, path), text);
  return join(folder, stage.folder, `${stage.name}.ts`);
}

/** Returns the hand-in from which a stage's own file was copied, or `undefined` if the file is no copy. */
export function findOrigin(file: string): string | undefined {
  const folder = dirname(dirname(file));
  return Object.values(folders).includes(dirname(folder)) ? readTextIfExists(join(folder, originName)) : undefined;
}
