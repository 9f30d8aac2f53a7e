/** Tests `cluster up --protocol` with a real Docker engine. */

import { spawnSync } from 'node:child_process';
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { dockerNameOf } from '@weekend/cluster/container';
import { root } from '@weekend/system/paths';
import { expect, onTestFinished, test } from 'vitest';
import { startWorkspace } from '../../testing/cluster-workspace.ts';
import { expectExit, post, readState, startAndBreak } from '../../testing/own-protocol-cluster.ts';

test('a file runs in containers, and a partition separates them', { timeout: 600_000, tags: ['docker'] }, async () => {
  const workspace = await startWorkspace({ DOCKER_HOST: process.env.DOCKER_HOST });
  const { basePort, folder } = workspace;
  copyFileSync(join(root, '.dockerignore'), join(folder, '.dockerignore'));
  onTestFinished(async () => {
    await workspace.cluster('down', '--yes');
    spawnSync('docker', ['image', 'rm', dockerNameOf(folder)]);
  }, 120_000);
  await startAndBreak(workspace, 'docker');

  await expectExit(workspace, 0, 'partition n1');
  expect((await post(basePort, '{"kind":"Put","value":"B"}'))[0]).toBe(202);
  expect([await readState(basePort), await readState(basePort + 1)]).toMatchObject([{ value: 'B' }, { value: 'A' }]);
  await expectExit(workspace, 0, 'heal');
  await expectExit(workspace, 0, 'pause n1');
  await expectExit(workspace, 0, 'down --yes');
});
