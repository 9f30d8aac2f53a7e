import { join } from 'node:path';
import { root } from '@weekend/system/paths';
import { expect, test } from 'vitest';
import { failUntestedNames, findFailedNames, formatRepeatCommand, narrowStep } from './repeat.ts';
import { failIfSkipped, findTestedFiles, type Result, resultsOfFile } from './results.ts';
import type { Step } from './steps.ts';

const files = ['a/passed.ts', 'a/failed.ts', 'a/skipped.ts', 'a/not-loaded.ts'];
const tests: Step = { kind: 'tests', name: 'some tests', files, options: ['--maxWorkers=1'], maxMinutes: 1 };
const script: Step = { kind: 'script', name: 'unused code', script: 'unused', maxMinutes: 1 };

function resultsOf(file: string, status: string, ...statuses: string[]): Result[] {
  const assertionResults = statuses.map((status) => ({ fullName: 'works', status, tags: [], failureMessages: [] }));
  const report = { name: join(root, file), startTime: 0, endTime: 1, status, message: '', assertionResults };
  return resultsOfFile(report, new Map(), { tier: 'both', hasHouseRules: true });
}

const repeat = (step: Step, results: readonly Result[]): Step[] =>
  [tests, script].flatMap((each) => narrowStep(each, findFailedNames(step, results)));

test('repeats only the failed files, with the options of their step', () => {
  const results = [
    ...resultsOf('a/passed.ts', 'passed', 'passed'),
    ...resultsOf('a/failed.ts', 'failed', 'failed', 'passed'),
    ...resultsOf('a/skipped.ts', 'passed', 'skipped'),
    ...resultsOf('a/not-loaded.ts', 'failed'),
  ];
  expect(repeat(tests, results)).toEqual([{ ...tests, files: ['a/failed.ts', 'a/not-loaded.ts'] }]);
  const withoutSkips = results.map((result) => failIfSkipped(result));
  expect(repeat(tests, withoutSkips)).toEqual([{ ...tests, files: files.slice(1) }]);
});

test.for([tests, script])('repeats all of $name after a failure without a file', (step) => {
  expect(repeat(step, [{ kind: 'failed', name: step.name, reason: '' }])).toEqual([step]);
});

test('the command keeps the options, and names each remaining failure once', () => {
  const args = ['--rest', 'docker', '--only-release', '--only', 'a.ts', 'b.ts', '--no-skips'];
  expect(formatRepeatCommand(args, ['a.ts', 'b.ts'], ['b.ts', 'b.ts'])).toBe(
    'npm test -- --rest docker --only-release --no-skips --only b.ts',
  );
});

test.each([
  ['a file that a tag leaves out', ['a/skipped.ts'], ['skipped'], ['house-rules'], ['a/skipped.ts']],
  ['a file with only skipped tests', ['a/skipped.ts'], ['skipped'], [], ['a/skipped.ts']],
  ['such a file beside another', ['a/passed.ts', 'a/skipped.ts'], ['passed', 'skipped'], [], ['a/skipped.ts']],
  ['a step without a test', ['some-tests'], ['skipped'], [], ['some-tests']],
  ['not a step in which one test ran', ['some-tests'], ['passed', 'skipped'], [], []],
  ['not a file that has already failed', ['a/failed.ts'], ['failed'], [], []],
  ['not the name of another step', ['unused-code'], ['skipped'], [], []],
])('--only fails a name that ran no test: %s', (_, names, statuses, tags, expected) => {
  const reports = statuses.map((status) => {
    const assertionResults = [{ fullName: 'works', status, tags, failureMessages: [] }];
    return { name: join(root, `a/${status}.ts`), startTime: 0, endTime: 1, status, message: '', assertionResults };
  });
  const results = reports.flatMap((report) => resultsOfFile(report, new Map(), { tier: 'both', hasHouseRules: false }));
  const failures = failUntestedNames(tests, names, { results, durations: [], testedFiles: findTestedFiles(reports) });
  expect(findFailedNames(tests, failures)).toEqual(expected);
});
