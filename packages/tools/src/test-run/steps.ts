/** The steps of `npm test`. */
import { globSync, readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { dirname, join, sep } from 'node:path';
import { root } from '@weekend/system/paths';
import { checksExercises, kindOfTest } from './test-files.ts';

/** The long tests consist of these parts. A CI system can run them on separate machines. */
export const longParts = ['solutions', 'docker', 'browser', 'other'] as const;

export type Part = 'quick' | (typeof longParts)[number];

type Program =
  | { readonly kind: 'script'; readonly script: string }
  | { readonly kind: 'tests'; readonly files: readonly string[]; readonly options: readonly string[] };

/** A step that runs for `maxMinutes` counts as hanging, and fails. */
export type Step = Program & { readonly name: string; readonly maxMinutes: number };

/** Returns the name of a step in `.results` and for `--only`. */
export const idOfStep = ({ name }: Step): string => name.replaceAll(' ', '-');

export interface Scope {
  /** Whether the long checks of the whole repository run. */
  readonly isComplete: boolean;
  /** The tests with these tags do not run. `release` also leaves out the other versions of Node.js. */
  readonly excludedTags: readonly string[];
}

/** Returns lists of steps. The lists run in parallel, and the steps of one list in order. */
export function planSteps(
  parts: readonly Part[],
  files: readonly string[],
  { isComplete, excludedTags }: Scope,
): Step[][] {
  const hasSecondTier = !excludedTags.includes('release');
  const {
    quick = [],
    system = [],
    waiting = [],
    solutions = [],
    docker = [],
    browser = [],
  } = Object.groupBy(
    files.filter((file) => hasSecondTier || !isInSecondTier(file)),
    kindOfTest,
  );
  const tests = (name: string, files: readonly string[], workers: number, ...options: string[]): Step => ({
    kind: 'tests',
    name,
    files,
    options: [`--maxWorkers=${workers}`, ...options, ...excludedTags.map((tag) => `--tags-filter=!${tag}`)],
    maxMinutes: files === quickFiles ? maxMinutes.quick : maxMinutes[hasSecondTier ? 'bothTiers' : 'firstTier'],
  });
  const inPart = <Item>(part: Part, items: readonly Item[]): readonly Item[] => (parts.includes(part) ? items : []);
  // A quick run with nothing but Node.js skips the tests with a tag.
  const quickFiles = parts.includes('quick')
    ? quick
    : inPart(
        'other',
        quick.filter((file) => /\btags\b|@module-tag/.test(read(file))),
      );
  const longChecks = [
    script('unused code', 'unused'),
    script('types of the pure packages', `typecheck -- --concurrency=1 ${purePackageFilters().join(' ')}`),
    ...(hasSecondTier ? [script('equal grades on other versions of Node', 'test:nodes')] : []),
  ];
  const lists = [
    [
      ...inPart('quick', [script('types', 'typecheck:quick')]),
      ...inPart('other', [script('imports', 'boundaries')]),
      // One file at a time, because these tests share the engine's images, networks and swarm.
      // They share no modules: one imports a copy of the repository, and another file's stage loader would redirect its imports.
      tests('tests with Docker', inPart('docker', docker), 1),
      // Never beside Docker: when a network is added or removed, Chromium cancels its requests.
      tests('tests with a browser', inPart('browser', browser), 1, sharedModules),
    ],
    [
      tests('quick tests', quickFiles, availableParallelism(), sharedModules),
      tests(
        'system tests',
        inPart(
          'other',
          system.filter((file) => !needsOwnModules(file)),
        ),
        availableParallelism(),
        sharedModules,
      ),
    ],
    [
      ...inPart('quick', [script('style', checksExercises() ? 'lint' : 'lint:framework')]),
      tests(
        'system tests that wait or need isolation',
        inPart('other', [...waiting, ...system.filter(needsOwnModules)]),
        1,
      ),
      ...(isComplete ? inPart('other', longChecks) : []),
      // These tests only compute, so they use the time in which the other lists wait.
      tests(
        'tests of the solutions',
        inPart('solutions', solutions),
        parts.includes('other') ? 1 : availableParallelism(),
      ),
    ],
  ];
  return lists.map((steps) => steps.filter((step) => step.kind === 'script' || step.files.length > 0));
}

/** The deadlines of the steps. They must be long enough for a busy computer with two cores. */
const maxMinutes = { quick: 20, firstTier: 50, bothTiers: 120 } as const;

/** Vitest would load such a file, and then skip all its tests. */
const isInSecondTier = (file: string): boolean => /^\/\/ @module-tag release$/m.test(read(file));

/** Lets test files share their loaded modules, because loading takes longer than many tests. */
const sharedModules = '--no-isolate';

/**
 * Returns whether a file changes the environment, or imports a copy of the repository. A shared module can keep what it has read
 * from the environment, and another file's stage loader would redirect the imports of the copy.
 */
const needsOwnModules = (file: string): boolean =>
  /\bvi\.(stub|useFake)|runInProcess|copyForImports|\bimport\(join\(/.test(read(file));

/** Selects the packages that must compile without the types of Node.js. The quick check covers all other packages. */
const purePackageFilters = (): string[] =>
  globSync('{packages,exercises}/*/tsconfig.json', { cwd: root })
    .filter((file) => !read(file).includes('"node"'))
    .map((file) => `--filter=./${dirname(file).replaceAll(sep, '/')}`);

const read = (file: string): string => readFileSync(join(root, file), 'utf8');

const script = (name: string, script: string): Step => ({ kind: 'script', name, script, maxMinutes: maxMinutes.quick });
