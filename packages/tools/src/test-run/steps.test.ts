import { expect, test } from 'vitest';
import { longParts, type Part, planSteps } from './steps.ts';
import { findTestFiles } from './test-files.ts';

const files = findTestFiles();
const contentsOf = (parts: readonly Part[]) =>
  planSteps(parts, files, true)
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
