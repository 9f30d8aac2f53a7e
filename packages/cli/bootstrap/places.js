// The root of the repository and the folders of its packages.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = join(dirname(fileURLToPath(import.meta.url)), '..', '..', '..');

export const modules = join(root, 'node_modules');

export const dataFolder = join(root, '.weekend');

/** Only a student's folder has the key of the sealed files. */
export const isStudentFolder = existsSync(join(root, 'packages/sealed/key.txt'));

export const isKit = existsSync(join(root, 'kit/links.js'));

/** Returns the second checkout below the root that contains `folder`, such as a Git worktree. */
export const findInnerCheckout = (folder) => {
  if (!folder.startsWith(root + sep)) return undefined;
  return existsSync(join(folder, 'packages/cli/bin/weekend.js')) ? folder : findInnerCheckout(dirname(folder));
};

/** Ignores a byte order mark, as npm does. */
export const readJson = (path) => JSON.parse(readFileSync(path, 'utf8').replace(/^\uFEFF/, ''));

// The same folders as in pnpm-workspace.yaml. No YAML parser is installed yet when this runs.
const homes = ['packages', 'exercises', 'solutions'];

/** Returns the folders of all packages, relative to the root, in alphabetical order. */
export const packageFolders = () =>
  homes
    .filter((home) => existsSync(join(root, home)))
    .flatMap((home) => readdirSync(join(root, home)).map((name) => `${home}/${name}`))
    .filter((folder) => existsSync(join(root, folder, 'package.json')))
    .sort();
