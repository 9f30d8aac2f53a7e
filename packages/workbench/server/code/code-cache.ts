/**
 * Contains the files of one stage's solution: the reference, mutants and variants. All files share one address prefix, a hash
 * of their content. Each file is converted when the browser requests it, because there are hundreds and a page runs only a few.
 */
import { createHash } from 'node:crypto';
import { type Dirent, existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { listEntries } from '@weekend/grading/list-folder';
import { unseal } from '@weekend/sealed/file';
import { type ImportRules, moduleOf } from './snapshot.ts';

export class CodeCache {
  readonly hash: string;
  /** A hash of all files. It changes when a file changes. */
  readonly stamp: string;
  readonly #importRules: ImportRules;
  readonly #sources: ReadonlyMap<string, string>;
  readonly #ready = new Map<string, string | undefined>();

  constructor(importRules: ImportRules) {
    this.#importRules = importRules;
    this.stamp = stampOf(importRules);
    this.#sources = new Map(
      filesOf(importRules).map((path) => [path, unseal(readFileSync(join(importRules.root, path), 'utf8'))] as const),
    );
    const hash = createHash('sha256');
    for (const name of importRules.framework) hash.update(`${importRules.lead(name)}\0`);
    for (const [path, source] of this.#sources) hash.update(`${path}\0${source}\0`);
    this.hash = hash.digest('hex').slice(0, 16);
  }

  get isOld(): boolean {
    return stampOf(this.#importRules) !== this.stamp;
  }

  /** Returns the names of the files in `mutants`, `variants` or `checkpoints`. */
  names(part: string): string[] {
    const home = `${this.#importRules.home}/${part}/`;
    return [...this.#sources.keys()]
      .filter((path) => path.startsWith(home))
      .map((path) => path.slice(home.length).replace(/[.]ts$/, ''));
  }

  has(path: string): boolean {
    return this.#sources.has(path);
  }

  text(path: string): string | undefined {
    const source = this.#sources.get(path);
    if (source === undefined) return undefined;
    if (!this.#ready.has(path)) {
      const module = moduleOf(path, source, this.#importRules);
      this.#ready.set(path, module.kind === 'module' ? module.text : undefined);
    }
    return this.#ready.get(path);
  }
}

/** Returns the paths of all files. Each milestone has its own folder of mutants. */
function filesOf({ root, home }: ImportRules): string[] {
  const milestones = entriesOf(join(root, home, 'mutants')).filter((entry) => entry.isDirectory());
  const folders = [
    '',
    '/mutants',
    ...milestones.map(({ name }) => `/mutants/${name}`).sort(),
    '/variants',
    '/checkpoints',
  ];
  return folders.flatMap((folder) =>
    // Skips symbolic links, because they could lead out of the repository.
    entriesOf(join(root, `${home}${folder}`))
      .filter((entry) => entry.isFile() && entry.name.endsWith('.ts') && !entry.name.endsWith('.test.ts'))
      .map(({ name }) => name)
      .sort()
      .map((name) => `${home}${folder}/${name}`),
  );
}

const entriesOf = (folder: string): Dirent[] => (existsSync(folder) ? listEntries(folder) : []);

const stampOf = (importRules: ImportRules): string =>
  filesOf(importRules)
    .map((path) => {
      const { mtimeMs, size } = statSync(join(importRules.root, path));
      return `${path} ${mtimeMs} ${size}`;
    })
    .join('\n');
