/** Orders the test files. */
import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** Starts with the commands of the pages, which take longest. Vitest would start that file last, because it is small. */
export class PagesFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number => (moduleId.endsWith('/pages/run.system.test.ts') ? 0 : 1);
    return (await super.sort(files)).sort((a, b) => rank(a) - rank(b));
  }
}
