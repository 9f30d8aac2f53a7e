/**
 * Names the system tests of the first tier. All other system tests are in the second tier, and so is each test with the tag `release`.
 * Add a file only if users would lose much by a fault that no listed file finds.
 */

const listed: readonly string[] = [
  // The house rules.
  'book/src/names',
  'book/src/slides/notes',
  'book/src/slides/picture',
  'cli/src/messages',
  'cli/src/program/help',
  'tools/testing/main-path/typescript-page',
  'tools/testing/pages/own-protocol',

  // The suites, and both graders.
  'tools/src/references',
  'tools/testing/main-path/checkpoints',
  'tools/src/stubs/stubs',
  'cli/src/grade/mutants',
  'class-grader/src/same-results',

  // Each command once, the README's commands, and one walk in a browser.
  'tools/src/every-command',
  'tools/testing/pages/run',
  'tools/testing/pages/run.docker',
  'tools/e2e/one-tab',

  // Stored data of earlier releases.
  'api/src/join',
  'process/src/identity/data-protocol',
  'process/src/storage/data-owner',
  'cluster/src/backup/backup-file',
  'cluster/src/compose/generate',
  'cluster/src/compose/generated-file',
  'cluster/src/compose/separate-copy',
  'class-grader/src/marking/earlier-rows',
  'class-grader/src/marking/mark-class',
  'class-grader/src/marking/roster-grades',
  'class-grader/src/marking/what-counts',
  'progress-board/src/board',
  'progress-board/src/commands/join',
  'cli/src/status/begun-step',
  'cli/src/workbench/two-stores',
  'workbench/e2e/site/first-page',

  // Crashes of the store, and the user's files.
  'api/src/data-folder',
  'process/src/storage/data-format',
  'process/src/storage/level-files',
  'process/src/storage/level-store',
  'process/src/storage/open-log',
  'process/src/storage/power-failure',
  'process/src/storage/value-files',
  'process/src/storage/value-files-crashes',
  'tools/src/keep-files',
  'cli/src/update/update-clone',
  'workbench/server/editor/routes',

  // The guards.
  'workbench/server/security',
  'api/src/foreign-pages',
  'process/src/network/cluster-key',
  'runner/src/isolation/start',
  'class-grader/src/attacks',
];

export const firstTierFiles: readonly string[] = listed.map((name) => `packages/${name}.system.test.ts`);

/** Returns whether all tests of a file are in the second tier. `file` is a path from the repository's root. */
export const isInSecondTier = (file: string): boolean =>
  file.endsWith('.system.test.ts') && !firstTierFiles.includes(file);
