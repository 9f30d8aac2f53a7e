/** Finds the test files. The path of a file decides how it runs. */
import { globSync } from 'node:fs';
import { basename, sep } from 'node:path';
import { root } from '@weekend/system/paths';

export type TestKind = 'quick' | 'system' | 'waiting' | 'solutions' | 'docker' | 'browser';

/** Matches the system tests that mostly wait for real timers. They run beside the others, so that no processor is idle. */
const waiting =
  /^packages\/(serf\/|cli\/src\/gossip\/|cluster\/src\/(scenarios\/|process\/gossip)|api\/src\/.*(blocking|sessions))/;

/** Matches the system tests that grade references, mutants, variants and slips. They need no program besides Node.js. */
const solutions = /^solutions\/|^packages\/(tools\/src\/(mutation-tests|slips)\/|cli\/src\/grade\/mutants\.)/;

/** Returns whether `npm test` checks the code in `exercises`. Only CI does, because students edit this code in their clones. */
export const checksExercises = (): boolean => process.env.CI === 'true';

/** Leaves out the tests in `exercises`, which depend on the student's files. The tests in `../editor` run them in a copy. */
export function findTestFiles(): string[] {
  const exclude = (path: string): boolean => basename(path) === 'node_modules';
  return globSync('{packages,solutions}/**/*.test.ts', { cwd: root, exclude }).map((file) => file.replaceAll(sep, '/'));
}

export function kindOfTest(file: string): TestKind {
  if (!file.endsWith('.system.test.ts')) return 'quick';
  if (file.includes('/e2e/')) return 'browser';
  if (file.endsWith('.docker.system.test.ts')) return 'docker';
  if (solutions.test(file)) return 'solutions';
  return waiting.test(file) ? 'waiting' : 'system';
}
