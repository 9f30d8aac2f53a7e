/** Tests the reports about problems that only Windows has. */
import { expect, test } from 'vitest';
import { ports } from './machine.ts';
import { powerShell } from './tools.ts';

test('a reserved port is not reported as in use', async () => {
  const { ok, is, mend } = await ports(async (port) => (port === 8081 ? 'EACCES' : undefined));
  expect([ok, is, mend]).toEqual([false, expect.stringMatching(/^8081 reserved/), expect.not.stringContaining('stop')]);
});

test.each([
  ['Restricted', [false]],
  ['RemoteSigned', [true]],
  [undefined, []],
])('the execution policy %s of PowerShell', async (policy, results) => {
  expect((await powerShell(async () => policy)).map(({ ok }) => ok)).toEqual(results);
});
