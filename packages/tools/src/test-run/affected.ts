/** Selects the test files for `npm test -- --changed`. Turbo finds the packages that a change affects. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { root } from '@weekend/workshop/paths';
import { layers } from '../layers.ts';
import { kindOfTest } from './test-files.ts';

/** Folders of packages, such as `packages/api`. */
export interface Change {
  readonly changed: readonly string[];
  /** The changed packages, and all packages that depend on them. */
  readonly affected: readonly string[];
}

/** Compares the working tree with the commit at which it left `base`. A change outside the packages changes all of them. */
export function findChange(base: string): Change {
  const git = (...args: string[]): string[] =>
    execFileSync('git', args, { cwd: root, encoding: 'utf8', stdio: 'pipe' })
      .split(/[\0\n]/)
      .filter(Boolean);
  const [commit = base] = git('merge-base', base, 'HEAD');
  const files = [
    ...git('diff', '-z', '--name-only', '--no-renames', commit),
    ...git('ls-files', '-z', '--others', '--exclude-standard'),
  ];
  const all = listPackages([]);
  // The tests of `book` and `tools` read the pages, and those of `mutation-tests` read the solutions.
  const foldersOf = (file: string): readonly string[] => {
    const folder = all.find((each) => file.startsWith(`${each}/`));
    if (folder?.startsWith('solutions/')) return [folder, 'packages/mutation-tests'];
    return folder ? [folder] : /^docs\/|[.]md$/.test(file) ? ['packages/book', 'packages/tools'] : all;
  };
  const changed = [...new Set(files.flatMap(foldersOf))];
  return {
    changed,
    affected: changed.length > 0 ? listPackages(changed.map((folder) => `--filter=...{./${folder}}`)) : [],
  };
}

/**
 * Returns whether a change selects a test file. Commands and tools depend on nearly every package indirectly, so their system tests run
 * only for a direct dependency. Tests with Docker or a browser run only if their own package has changed.
 */
export function isSelected(file: string, { changed, affected }: Change): boolean {
  const folder = file.split('/', 2).join('/');
  if (changed.includes(folder)) return true;
  const kind = kindOfTest(file);
  if (!affected.includes(folder) || kind === 'docker' || kind === 'browser') return false;
  const upperLayers = layers.filter(({ name }) => name === 'commands' || name === 'tools');
  const command = upperLayers.flatMap(({ members }) => members).find(({ name }) => folder === `packages/${name}`);
  return (
    kind === 'quick' ||
    kind === 'solutions' ||
    !command ||
    command.uses.some((name) => changed.includes(`packages/${name}`))
  );
}

function listPackages(filters: readonly string[]): string[] {
  const args = [join(root, 'node_modules/turbo/bin/turbo'), 'ls', '--output=json', ...filters];
  const env = { ...process.env, TURBO_TELEMETRY_DISABLED: '1' };
  const { packages } = JSON.parse(
    execFileSync(process.execPath, args, { cwd: root, env, encoding: 'utf8', stdio: 'pipe' }),
  );
  return packages.items.map(({ path }: { path: string }) => path.replaceAll('\\', '/'));
}
