import { expect, test } from 'vitest';
import { longParts, type Part, planSteps } from './steps.ts';
import { findTestFiles } from './test-files.ts';

const files = findTestFiles();
const contentsOf = (parts: readonly Part[], hasSecondTier = true) =>
  planSteps(parts, files, { isComplete: true, excludedTags: hasSecondTier ? [] : ['release'] })
    .flat()
    .flatMap((step) => (step.kind === 'tests' ? step.files : step.script));

test('a complete run contains each test file once', () => {
  expect(
    contentsOf(['quick', ...longParts])
      .filter((name) => name.endsWith('.test.ts'))
      .sort(),
  ).toEqual(files.toSorted());
});

test('the parts, run one by one, contain everything that a complete run contains', () => {
  const inParts = (['quick', ...longParts] as const).flatMap((part) => contentsOf([part]));
  expect(new Set(inParts)).toEqual(new Set(contentsOf(['quick', ...longParts])));
});

test('the first tier leaves out a file of the second tier, but not a file with tests of both tiers', () => {
  const firstTier = contentsOf(longParts, false);
  expect(firstTier).not.toContain('packages/tools/src/macos.system.test.ts');
  expect(firstTier).not.toContain('test:nodes');
  expect(firstTier).toContain('packages/class-grader/src/attacks.system.test.ts');
  expect(contentsOf(['quick'], false)).toEqual(contentsOf(['quick']));
});

test('the long tests repeat the quick files with house rules, but no other quick file', () => {
  expect(contentsOf(longParts)).toContain('packages/tools/testing/main-path/budget.test.ts');
  expect(contentsOf(longParts)).toContain('packages/tools/testing/checks/rules.test.ts');
  expect(contentsOf(longParts)).not.toContain('packages/tools/testing/checks/manual-length.test.ts');
});
