/** Tests that the commands which `weekend gossip` advises reach the right member. */
// @module-tag isolated

import { formatMemberCommand } from '@weekend/serf/commands/member-command';
import { expect, test } from 'vitest';
import { runInProcess } from '../../testing/run-in-process.ts';
import { startStudent } from '../../testing/serf-cluster.ts';

test('each command that a member with another name advises works', async () => {
  const name = `ada-${process.pid}`;
  const { log } = await startStudent(name);
  for (const subcommand of ['members', 'event', 'leave']) {
    await log.waitFor(`gossip ${subcommand}`);
    const advice = log.lines.find((line) => line.includes(`gossip ${subcommand}`));
    const words = advice?.match(/gossip [\w -]+/)?.[0].split(' ') ?? [];
    expect(words).toContain(name);
    expect(await runInProcess(...words)).toMatchObject({ code: 0, stderr: '' });
  }
});

test('the advice for a missing member starts a member with this name', async () => {
  const { stderr } = await runInProcess('gossip', 'members', '--name', 'missing');
  expect(stderr).toContain('gossip join --name missing"');
});

test('the default name needs no flag', () => {
  expect(formatMemberCommand('members', 'student')).toMatch(/weekend gossip members$/);
});
