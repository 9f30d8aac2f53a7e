import { join } from 'node:path';
import { root } from '@weekend/system/paths';
import { expect, test } from 'vitest';
import {
  failIfSkipped,
  formatSkipped,
  formatSlowest,
  formatSummary,
  resultsOfFile,
  resultsOfScript,
} from './results.ts';
import type { Tier } from './tags.ts';

const one = (status: string, tags: string[] = []) => ({
  fullName: 'works',
  status,
  tags,
  failureMessages: ['1 is not 2'],
});
const resultsOf = (status: string, ...assertionResults: ReturnType<typeof one>[]) =>
  resultsOfFile(
    { name: join(root, 'a.ts'), startTime: 0, endTime: 1, status, message: 'cannot load', assertionResults },
    new Map([['docker', 'no Docker']]),
    { tier: 'both', hasHouseRules: true },
  );

test('the summary has one line per cause, and ends with the failures and the totals', () => {
  const skipped = [one('skipped', ['docker']), one('skipped', ['browser', 'docker'])];
  expect(formatSummary(resultsOf('failed', one('failed'), one('passed'), ...skipped), 'COMMAND')).toBe(
    '2 skipped: no Docker.\n\n✘ a.ts: works\n    1 is not 2\n\nTo repeat only what failed:\nCOMMAND\n\n1 passed, 1 failed, 2 skipped',
  );
});

test('a file that cannot be loaded is a failure', () => {
  expect(resultsOf('failed')).toEqual([{ kind: 'failed', name: 'a.ts', reason: 'cannot load' }]);
});

test('a skipped test can count as a failure', () => {
  const results = resultsOf('passed', one('passed'), one('skipped')).map((result) => failIfSkipped(result));
  expect(formatSummary(results, 'COMMAND')).toMatch(/1 passed, 1 failed$/);
});

test('a script whose comparison did not run counts as skipped', () => {
  const summaryOf = (output: string) => formatSummary(resultsOfScript('nodes', output), 'COMMAND');
  expect(summaryOf('Equal.\n')).toBe('\n1 passed, 0 failed');
  expect(summaryOf(`Equal.\n${formatSkipped('offline')}\n`)).toBe(
    '1 skipped: offline.\n\n0 passed, 0 failed, 1 skipped',
  );
});

test('lists the ten slowest files, the slowest first', () => {
  const lines = formatSlowest(Array.from({ length: 12 }, (_, i) => ({ file: `${i}.ts`, seconds: i }))).split('\n');
  expect([lines.length, lines[1], lines[10]]).toEqual([11, '    11 s  11.ts', '     2 s  2.ts']);
});

test('a skipped test stays skipped only for an allowed cause', () => {
  const skipped = { kind: 'skipped', name: 'a', cause: 'no data' } as const;
  expect(failIfSkipped(skipped, ['no data'])).toEqual(skipped);
  expect(failIfSkipped(skipped, ['no Docker']).kind).toBe('failed');
});

test('a test counts as skipped only if its tier runs', () => {
  const assertionResults = [one('skipped', ['release']), one('skipped', ['docker'])];
  const report = {
    name: join(root, 'a.ts'),
    startTime: 0,
    endTime: 1,
    status: 'passed',
    message: '',
    assertionResults,
  };
  const causes = new Map([['docker', 'no Docker']]);
  const resultsIn = (tier: Tier) => resultsOfFile(report, causes, { tier, hasHouseRules: false });
  expect(resultsIn('first')).toMatchObject([{ kind: 'skipped', cause: 'no Docker' }]);
  expect(resultsIn('second')).toMatchObject([{ kind: 'skipped', cause: 'see a.ts' }]);
  expect(resultsIn('both')).toMatchObject([{ kind: 'skipped' }, { kind: 'skipped' }]);
  report.name = join(root, 'new.system.test.ts');
  expect([resultsIn('first').length, resultsIn('second').length]).toEqual([0, 2]);
});
