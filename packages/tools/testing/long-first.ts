/** Orders the test files. */
import { BaseSequencer, type TestSpecification } from 'vitest/node';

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

/** Starts with the long files, so that no core is idle while the last file runs. */
export class LongFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number => (longFiles.some((end) => moduleId.endsWith(end)) ? 0 : 1);
    return (await super.sort(files)).sort((a, b) => rank(a) - rank(b));
  }
}
