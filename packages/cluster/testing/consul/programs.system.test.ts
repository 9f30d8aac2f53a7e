/** Tests the real `consul` command and OpenTofu against a cluster whose leader is killed meanwhile. */

import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { GossipMember } from '@weekend/api';
import { startTestCluster } from '@weekend/api/testing';
import { expect, test } from 'vitest';
import { consulEnvironment } from '../../src/bench/http/consul.ts';
import { setUpPrograms } from './programs.ts';

test('the consul command keeps its lock and its watches, and removes the killed leader', {
  tags: ['consul'],
}, async () => {
  const { start, run, killLeader } = await setUpPrograms();
  await run('consul kv put app/color red');
  expect(await run('consul info')).toMatch(/commit_index = [1-9]/);
  expect(await run('consul catalog datacenters')).toBe('dc1\n');
  expect(await run('consul catalog services')).toBe('consul\n');
  expect(await run('consul catalog nodes -service=consul')).toMatch(/n1 .*127\.0\.0\.1 +dc1\nn2 .*\nn3 /);
  expect(await start('consul event -name=deploy').ended).toEqual({
    code: 1,
    output: expect.stringContaining('is not supported'),
  });

  const keyWatch = start('consul watch -type=keyprefix -prefix=app/ cat');
  const healthWatch = start('consul watch -type=checks cat');
  const holder = start('consul lock -pass-stdin job', 'echo locked; cat');
  await Promise.all([keyWatch.printed(btoa('red')), healthWatch.printed('passing'), holder.printed('locked')]);
  await killLeader();

  await run('consul kv put app/color blue');
  await keyWatch.printed(btoa('blue'));
  expect(await start('consul lock -timeout=200ms job true').ended).toEqual({
    code: 1,
    output: expect.stringContaining('timeout'),
  });
  holder.enter('finished');
  expect(await holder.ended).toEqual({ code: 0, output: 'locked\nfinished' });
  expect(await run('consul lock -n=2 job', 'echo next')).toBe('next\n');

  await healthWatch.printed('critical');
  const killed = /^(n\d) .* failed +server/m.exec(await run('consul members'))?.[1];
  const address = new RegExp(`^${killed} +\\S+ +(\\S+) +follower +true`, 'm').exec(
    await run('consul operator raft list-peers'),
  )?.[1];
  await run(`consul operator raft remove-peer -address=${address}`);
  expect(await run('consul operator raft list-peers')).not.toContain(killed);
});

/** The file makes the state larger than one value, so that OpenTofu has to split it. */
const configuration = `
terraform {
  backend "consul" { path = "tofu/demo" }
}
resource "terraform_data" "large" { triggers_replace = sensitive(file("large.txt")) }
`;

test('OpenTofu keeps its lock, and stores a state of 700 kB', { tags: ['opentofu'] }, async () => {
  const { folder, start, run, killLeader } = await setUpPrograms();
  writeFileSync(join(folder, 'main.tf'), configuration);
  writeFileSync(join(folder, 'large.txt'), 'x'.repeat(700_000));
  await run('tofu init');
  const apply = start('tofu apply -no-color');
  await apply.printed('Enter a value');
  await killLeader();
  expect(await start('tofu plan').ended).toEqual({
    code: 1,
    output: expect.stringContaining('Error acquiring the state lock'),
  });
  apply.enter('yes\n');
  expect(await apply.ended).toEqual({ code: 0, output: expect.stringContaining('1 added') });
  expect(await run('tofu plan -detailed-exitcode')).toContain('No changes');
});

test('consul rtt and consul members show the data of gossip', { tags: ['consul'] }, async () => {
  const member = (name: string, x: number, status: GossipMember['status']): GossipMember => ({
    name,
    status,
    address: { host: '127.0.0.1', port: 1 },
    coordinate: { vec: [x, 0], error: 0.1, adjustment: 0, height: 0.001 },
  });
  const members = [member('n1', 0, 'alive'), member('n2', 0.01, 'alive'), member('n3', 0, 'left')];
  const cluster = await startTestCluster({ size: 1, gossip: () => members });
  const env = { ...consulEnvironment, CONSUL_HTTP_ADDR: cluster.at('n1') };
  const consul = async (...args: string[]): Promise<string> =>
    (await promisify(execFile)('consul', args, { env })).stdout;
  expect(await consul('rtt', 'n2')).toContain('n2 <-> n1 rtt: 12.000 ms');
  expect(await consul('members')).toMatch(/n2 .* alive .*\nn3 .* left /);
  expect(await consul('catalog', 'nodes')).not.toContain('n3');
});
