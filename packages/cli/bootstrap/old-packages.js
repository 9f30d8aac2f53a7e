// Keeps the old packages during a fresh installation, so that a failure, such as a missing network, loses nothing.
import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fail } from './fail.js';
import { dataFolder, packageFolders, root } from './places.js';

const backup = join(dataFolder, 'old-packages');

const listModuleFolders = (parent) =>
  ['.', ...packageFolders()]
    .map((folder) => join(folder, 'node_modules'))
    .filter((folder) => existsSync(join(parent, folder)));

/** Calls `install` without any node_modules, and returns its error, if any. An error or an exit restores the old packages. */
export const withoutOldPackages = async (install) => {
  // Runs before the listener that releases the installation's lock.
  process.prependListener('exit', restoreOldPackages);
  // A folder that cannot be moved, such as a mounted volume, is updated in its place.
  for (const folder of listModuleFolders(root)) tryToMove(join(root, folder), join(backup, folder));
  const error = await install();
  process.off('exit', restoreOldPackages);
  if (error) restoreOldPackages();
  else discard(backup);
  return error;
};

/** Undoes an unfinished fresh installation, if there is one. */
export const restoreOldPackages = () => {
  for (const folder of listModuleFolders(backup)) {
    discard(join(root, folder));
    move(join(backup, folder), join(root, folder));
  }
  discard(backup);
};

/** Renames a folder before deleting it, so that an interruption leaves no half-deleted packages in use. */
const discard = (folder) => {
  if (!existsSync(folder)) return;
  const trash = join(dataFolder, 'deleted-packages');
  move(folder, join(trash, String(process.hrtime.bigint())));
  try {
    rmSync(trash, { recursive: true });
  } catch {
    // Windows cannot delete a running program, such as the compiler of an editor. The next call deletes it.
  }
};

const tryToMove = (from, to) => {
  try {
    mkdirSync(dirname(to), { recursive: true });
    renameSync(from, to);
    return true;
  } catch {
    return false;
  }
};

const move = (from, to) => {
  if (!tryToMove(from, to))
    fail(
      `Cannot install the packages: ${from} cannot be moved. Close the programs that use this folder, and run \`npm start\` again.`,
      `パッケージをインストールできません：${from} を移動できません。このフォルダーを使っているプログラムを終了して、もう一度 \`npm start\` を実行してください。`,
    );
};
