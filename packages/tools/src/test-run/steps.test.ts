import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '@weekend/system/paths';
import { expect, test } from 'vitest';
import { longFiles } from '../../testing/sequencer.ts';
import { firstTierFiles } from './first-tier.ts';
import { longParts, type Part, planSteps, type Step } from './steps.ts';
import type { Tier } from './tags.ts';
import { findTestFiles, kindOfTest } from './test-files.ts';

const files = findTestFiles();
const allParts: readonly Part[] = ['quick', ...longParts];
const read = (file: string): string => readFileSync(join(root, file), 'utf8');
const stepsOf = (parts: readonly Part[], tier: Tier): Step[] =>
  planSteps(parts, files, { isComplete: true, filter: { tier, hasHouseRules: true } }).flat();
const contentsOf = (parts: readonly Part[], tier: Tier = 'both'): string[] =>
  stepsOf(parts, tier).flatMap((step) => (step.kind === 'tests' ? step.files : step.script));
const optionsOf = (file: string, tier: Tier): readonly string[] =>
  stepsOf(allParts, tier).flatMap((step) => (step.kind === 'tests' && step.files.includes(file) ? step.options : []));
const isFile = (name: string): boolean => name.endsWith('.test.ts');

test('a complete run contains each test file once', () => {
  expect(contentsOf(allParts).filter(isFile).sort()).toEqual(files.toSorted());
});

test('the parts, run one by one, contain everything that a complete run contains', () => {
  expect(new Set(allParts.flatMap((part) => contentsOf([part])))).toEqual(new Set(contentsOf(allParts)));
});

test('the parts that `.ci/run --release` accepts contain each system test file once, and no script of the first tier', () => {
  const parts = /^long_parts=\((.*)\)$/m.exec(read('.ci/run'))?.[1]?.split(' ') as Part[];
  const inParts = parts.flatMap((part) => contentsOf([part], 'second'));
  const isSystemTest = (name: string): boolean => kindOfTest(name) !== 'quick';
  expect(inParts.filter(isSystemTest).sort()).toEqual(files.filter(isSystemTest).sort());

  const scripts = [...contentsOf(allParts, 'first'), ...inParts].filter((name) => !isFile(name));
  const allScripts = contentsOf(allParts).filter((name) => !isFile(name));
  expect(scripts.sort()).toEqual(allScripts.sort());
});

test('the GitHub workflow has a job for each part', () => {
  expect(read('.github/workflows/test.yml')).toContain(`part: [${longParts.join(', ')}]`);
});

test('the first tier has only the listed system files, which can also have tests of the second tier', () => {
  const firstTier = contentsOf(longParts, 'first');
  expect(firstTier.filter((name) => name.endsWith('.system.test.ts')).sort()).toEqual(firstTierFiles.toSorted());
  expect(firstTier).not.toContain('test:nodes');
  expect(contentsOf(['static'], 'first')).toEqual(['boundaries', 'unused']);

  const mixed = 'packages/class-grader/src/attacks.system.test.ts';
  expect(optionsOf(mixed, 'first')).toContain('--tags-filter=!release');
  expect(optionsOf(mixed, 'second')).toContain('--tags-filter=release');
  expect(optionsOf(mixed, 'both').join()).not.toContain('--tags-filter');
});

test('a system test shares its modules unless its file has the tag `isolated`', () => {
  expect(optionsOf('packages/workshop/src/hand-in/foreign-code.system.test.ts', 'both')).not.toContain('--no-isolate');
  expect(optionsOf('packages/tools/src/test-run/selection.system.test.ts', 'both')).toContain('--no-isolate');
});

test('the long tests repeat the quick files with house rules, but no other quick file', () => {
  expect(contentsOf(longParts)).toContain('packages/tools/testing/main-path/budget.test.ts');
  expect(contentsOf(longParts)).toContain('packages/tools/testing/checks/rules.test.ts');
  expect(contentsOf(longParts)).not.toContain('packages/tools/testing/checks/manual-length.test.ts');
});

test('the files of the first tier, and those that start first, exist', () => {
  expect([...firstTierFiles, ...longFiles].filter((file) => !files.includes(file))).toEqual([]);
});
