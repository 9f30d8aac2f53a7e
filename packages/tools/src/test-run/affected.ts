/** Selects the test files for `npm test -- --changed`. Turbo finds the packages that a change affects. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '@weekend/system/paths';
import { layers } from '../layers.ts';
import { kindOfTest } from './test-files.ts';

/** Folders of packages, such as `packages/api`. */
export interface Change {
  readonly changed: readonly string[];
  /** The changed packages, and all packages that depend on them. */
  readonly affected: readonly string[];
  /** Whether a page outside the packages has changed. Tests read the pages, but no package imports them. */
  readonly hasChangedPage: boolean;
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
  const folderOf = (file: string): string | undefined => all.find((each) => file.startsWith(`${each}/`));
  const isPage = (file: string): boolean => !folderOf(file) && /^docs\/|[.]md$/.test(file);
  const changed = [...new Set(files.filter((file) => !isPage(file)).flatMap((file) => folderOf(file) ?? all))];
  return {
    changed,
    affected: changed.length > 0 ? listPackages(changed.map((folder) => `--filter=...{./${folder}}`)) : [],
    hasChangedPage: files.some(isPage),
  };
}

/**
 * Returns whether a change selects a test file. Commands and tools depend on nearly every package indirectly, so their system tests run
 * only for a direct dependency. Tests with Docker or a browser run only if their own package has changed.
 */
export function isSelected(file: string, { changed, affected, hasChangedPage }: Change): boolean {
  const folder = file.split('/', 2).join('/');
  if (changed.includes(folder) || (hasChangedPage && pageReaders.includes(folder))) return true;
  const kind = kindOfTest(file);
  if (kind === 'docker' || kind === 'browser') return false;
  if (changed.some((each) => each.startsWith('solutions/')) && readsSolutions(file)) return true;
  if (!affected.includes(folder)) return false;
  const upperLayers = layers.filter(({ name }) => name === 'commands' || name === 'tools');
  const command = upperLayers.flatMap(({ members }) => members).find(({ name }) => folder === `packages/${name}`);
  return (
    kind === 'quick' ||
    (kind === 'solutions' && affected.includes('packages/grading')) ||
    !command ||
    command.uses.some((name) => changed.includes(`packages/${name}`))
  );
}

const pageReaders: readonly string[] = ['packages/book', 'packages/tools'];

/** Returns whether a test finds solutions by their path. Turbo does not see this dependency. */
const readsSolutions = (file: string): boolean =>
  file.startsWith('packages/tools/src/mutation-tests/') ||
  /\bsolutions['/]|findMutants|findVariants|referenceFile/.test(readFileSync(join(root, file), 'utf8'));

function listPackages(filters: readonly string[]): string[] {
  const args = [join(root, 'node_modules/turbo/bin/turbo'), 'ls', '--output=json', ...filters];
  const env = { ...process.env, TURBO_TELEMETRY_DISABLED: '1' };
  const { packages } = JSON.parse(
    execFileSync(process.execPath, args, { cwd: root, env, encoding: 'utf8', stdio: 'pipe' }),
  );
  return packages.items.map(({ path }: { path: string }) => path.replaceAll('\\', '/'));
}
