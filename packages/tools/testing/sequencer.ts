/** Prepares the test files of one run of Vitest. */
import { posix } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { isInSecondTier } from '../src/test-run/first-tier.ts';

/** These files take minutes in the second tier. Vitest would start them late, because they are small. */
export const longFiles: readonly string[] = [
  'packages/cli/src/grade/mutants.system.test.ts',
  'packages/tools/testing/pages/run.system.test.ts',
  'packages/tools/src/keep-files.system.test.ts',
  'packages/tools/src/macos.system.test.ts',
  'packages/tools/src/new-stage/new-stage.system.test.ts',
  'packages/tools/testing/claims/claims.system.test.ts',
  'packages/tools/src/release/git-url.system.test.ts',
  'packages/tools/src/slips/slips.system.test.ts',
  'packages/tools/src/mutation-tests/generated-mutants.system.test.ts',
  'packages/tools/src/references.system.test.ts',
];

export class Sequencer extends BaseSequencer {
  /** Starts with the long files, so that no core is idle while the last file runs. */
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = (file: TestSpecification): number => (longFiles.includes(pathOf(file)) ? 0 : 1);
    return (await super.sort(files)).sort((a, b) => rank(a) - rank(b)).map(selectSecondTier);
  }
}

const pathOf = ({ project, moduleId }: TestSpecification): string => posix.relative(project.config.root, moduleId);

/** Lets `--tags-filter=release` select all tests of a file in the second tier, although they have no such tag. */
function selectSecondTier(file: TestSpecification): TestSpecification {
  const { tagsFilter } = file.project.config;
  if (!tagsFilter?.includes('release') || !isInSecondTier(pathOf(file))) return file;
  const testTagsFilter = tagsFilter.filter((condition) => condition !== 'release');
  return file.project.createSpecification(file.moduleId, { testTagsFilter });
}
