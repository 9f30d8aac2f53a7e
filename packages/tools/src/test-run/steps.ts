/** The steps of `npm test`. */
import { globSync, readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { dirname, join, sep } from 'node:path';
import { root } from '@weekend/system/paths';
import { isInSecondTier } from './first-tier.ts';
import { formatFilter, type TagFilter } from './tags.ts';
import { checksExercises, kindOfTest } from './test-files.ts';

/** The long tests consist of these parts. A CI system can run them on separate machines. */
export const longParts = ['static', 'solutions', 'docker', 'browser', 'other'] as const;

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
  readonly filter: TagFilter;
}

/** Returns lists of steps. The lists run in parallel, and the steps of one list in order. */
export function planSteps(parts: readonly Part[], files: readonly string[], { isComplete, filter }: Scope): Step[][] {
  const { tier } = filter;
  const {
    quick = [],
    system = [],
    waiting = [],
    solutions = [],
    docker = [],
    browser = [],
  } = Object.groupBy(
    files.filter((file) => tier !== 'first' || !isInSecondTier(file)),
    kindOfTest,
  );
  const { isolated = [], shared = [] } = Object.groupBy(system, (file) =>
    /^\/\/ @module-tag isolated$/m.test(read(file)) ? 'isolated' : 'shared',
  );
  const tests = (name: string, files: readonly string[], workers: number, ...options: string[]): Step => ({
    kind: 'tests',
    name,
    files,
    options: [`--maxWorkers=${workers}`, ...options, ...formatFilter(filter)],
    maxMinutes: maxMinutes[files === quickFiles ? 'quick' : tier],
  });
  const inPart = <Item>(part: Part, items: readonly Item[]): readonly Item[] => (parts.includes(part) ? items : []);
  const inFirstTier = (part: Part, step: Step): readonly Step[] => (tier === 'second' ? [] : inPart(part, [step]));
  const ifComplete = (steps: readonly Step[]): readonly Step[] => (isComplete ? steps : []);
  // A quick run with nothing but Node.js skips the tests with a tag.
  const tagged = tier === 'second' ? [] : quick.filter((file) => /\btags\b|@module-tag/.test(read(file)));
  const quickFiles = parts.includes('quick') ? quick : inPart('other', tagged);
  const pureTypes = script('types of the pure packages', `typecheck -- --concurrency=1 ${pureFilters().join(' ')}`);
  const otherNodes = script('equal grades on other versions of Node', 'test:nodes');
  const cores = availableParallelism();
  const lists = [
    [
      ...inFirstTier('quick', script('types', 'typecheck:quick')),
      ...inFirstTier('static', script('imports', 'boundaries')),
      // One file at a time, because these tests share the engine's images, networks and swarm.
      // They share no modules: one imports a copy of the repository, and another file's stage loader would redirect its imports.
      tests('tests with Docker', inPart('docker', docker), 1),
      // Never beside Docker: when a network is added or removed, Chromium cancels its requests.
      tests('tests with a browser', inPart('browser', browser), parts.includes('other') ? 1 : cores, sharedModules),
    ],
    [
      tests('quick tests', quickFiles, cores, sharedModules),
      // The file of the mutants ends last. The other lists can use the free cores only while they are still running.
      tests('tests of the solutions', inPart('solutions', solutions), cores),
      tests('system tests', inPart('other', shared), cores, sharedModules),
    ],
    [
      ...inFirstTier('quick', script('style', checksExercises() ? 'lint' : 'lint:framework')),
      ...ifComplete(inFirstTier('static', script('unused code', 'unused'))),
      tests('system tests that wait or need isolation', inPart('other', [...waiting, ...isolated]), 1),
      ...ifComplete(inFirstTier('other', pureTypes)),
      ...ifComplete(tier === 'first' ? [] : inPart('other', [otherNodes])),
    ],
  ];
  return lists.map((steps) => steps.filter((step) => step.kind === 'script' || step.files.length > 0));
}

/** The deadlines of the steps. They must be long enough for a busy computer with two cores. */
const maxMinutes = { quick: 20, first: 30, second: 70, both: 120 } as const;

/** Lets test files share their loaded modules, because loading takes longer than many tests. */
const sharedModules = '--no-isolate';

/** Selects the packages that must compile without the types of Node.js. The quick check covers all other packages. */
const pureFilters = (): string[] =>
  globSync('{packages,exercises}/*/tsconfig.json', { cwd: root })
    .filter((file) => !read(file).includes('"node"'))
    .map((file) => `--filter=./${dirname(file).replaceAll(sep, '/')}`);

const read = (file: string): string => readFileSync(join(root, file), 'utf8');

const script = (name: string, script: string): Step => ({ kind: 'script', name, script, maxMinutes: maxMinutes.quick });
