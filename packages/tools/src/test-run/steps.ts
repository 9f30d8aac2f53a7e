/** The steps of `npm test`. The path of a test file decides in which step it runs. */
import { globSync, readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { basename, dirname, join, sep } from 'node:path';
import { root } from '@weekend/workshop/paths';

/** `rest`: everything that a quick run on a machine with only Node.js does not test. */
export type Scope = 'quick' | 'rest' | 'all';

export type Step =
  | { readonly kind: 'script'; readonly name: string; readonly script: string }
  | { readonly kind: 'tests'; readonly name: string; readonly vitestArguments: readonly string[] };

/** Returns lists of steps. The lists run in parallel, and the steps of one list in order. */
export function planSteps(scope: Scope): Step[][] {
  const { unit = [], system = [], docker = [], browser = [] } = Object.groupBy(findTestFiles(), kindOfTest);
  const quickChecks = [script('style', 'lint'), script('types', 'typecheck:quick'), script('imports', 'boundaries')];
  if (scope === 'quick') return [quickChecks, [quickTests(unit)]];
  const unitTests = scope === 'all' ? unit : unit.filter((file) => /\btags\b/.test(read(file)));
  return [
    [
      ...(scope === 'all' ? quickChecks : []),
      script('unused code', 'unused'),
      // One file at a time, because these tests share the engine's images, networks and swarm.
      tests('tests with Docker', docker, 1),
      // Never beside Docker: when a network is added or removed, Chromium cancels its requests.
      tests('tests with a browser', browser, 1),
      script('types of the pure packages', `typecheck -- --concurrency=1 ${purePackageFilters().join(' ')}`),
      script('equal grades on other versions of Node', 'test:nodes'),
    ],
    [quickTests(unitTests), tests('system tests', system)],
  ];
}

function findTestFiles(): string[] {
  const exclude = (path: string): boolean => basename(path) === 'node_modules';
  return globSync('{packages,exercises,solutions}/**/*.test.ts', { cwd: root, exclude }).map((file) =>
    file.replaceAll(sep, '/'),
  );
}

function kindOfTest(file: string): 'unit' | 'system' | 'docker' | 'browser' {
  if (file.includes('/e2e/')) return 'browser';
  if (file.endsWith('.docker.system.test.ts')) return 'docker';
  return file.endsWith('.system.test.ts') ? 'system' : 'unit';
}

/** Selects the packages that must compile without the types of Node.js. The quick check covers all other packages. */
const purePackageFilters = (): string[] =>
  globSync('{packages,exercises}/*/tsconfig.json', { cwd: root })
    .filter((file) => !read(file).includes('"node"'))
    .map((file) => `--filter=./${dirname(file).replaceAll(sep, '/')}`);

const read = (file: string): string => readFileSync(join(root, file), 'utf8');

const script = (name: string, script: string): Step => ({ kind: 'script', name, script });

/** The files share their loaded modules, because loading takes longer than most of these tests. */
const quickTests = (files: readonly string[]): Step => tests('quick tests', ['--no-isolate', ...files]);

function tests(name: string, args: readonly string[], workers: number = availableParallelism()): Step {
  return { kind: 'tests', name, vitestArguments: [`--maxWorkers=${workers}`, ...args] };
}
