/** Tests `weekend cluster simulate` with correct, wrong and broken files. */

import { spawnSync } from 'node:child_process';
import { root } from '@weekend/system/paths';
import { referenceText, trustedFile } from '@weekend/workshop/testing/submissions';
import { expect, test, vi } from 'vitest';

vi.setConfig({ testTimeout: 180_000 });

const simulate = (...args: string[]) =>
  spawnSync(process.execPath, ['packages/cli/bin/weekend.js', 'cluster', 'simulate', ...args], {
    cwd: root,
    encoding: 'utf8',
    env: { ...process.env, WEEKEND_LANG: 'en' },
  });

function lineupWithElection(change: (reference: string) => string): string {
  const file = trustedFile(change(referenceText), 'election.ts');
  return `reference,election=${file},kv-store=solutions/05-kv-store/variants/no-lease.ts`;
}

test('the references pass', () => {
  const { status, stdout } = simulate('--lineup', 'reference', '--seed', '1000000', '--seeds', '2', '--json');
  expect([status, JSON.parse(stdout)]).toMatchObject([0, { passed: true, passedSeeds: 2 }]);
});

test('a failure shows its seed, the fault that it needs, and its stage', () => {
  const lineup = lineupWithElection((text) =>
    text.replace('state.currentTerm += 1;', "if (state.log.length > 0) throw new Error('second election'); $&"),
  );
  const { status, stdout } = simulate('--lineup', lineup);
  expect(stdout).toMatch(
    /Seed (\d+): A node stopped.*second election.*faults: 1\).*solution of election\..*simulate --seed \1 /s,
  );
  expect(status).toBe(1);
});

test('a file that does not load is named', () => {
  const { status, stderr } = simulate(
    '--lineup',
    lineupWithElection(() => 'export const = ;'),
  );
  expect([status, stderr]).toEqual([2, expect.stringMatching(/does not load.*election\.ts:1/s)]);
});
