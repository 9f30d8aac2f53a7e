import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '@weekend/workshop/paths';
import { expect, test } from 'vitest';
import { startWorkspace } from '../../testing/cluster-workspace.ts';
import { openController, polling, startCompose } from '../../testing/compose-cluster.ts';
import { expectExit } from '../../testing/own-protocol-cluster.ts';

test('`status`, `start` and the page name a file that has changed since the build', {
  timeout: 600_000,
  tags: ['docker', 'compose', 'release'],
}, async () => {
  const workspace = await startWorkspace({ DOCKER_HOST: process.env.DOCKER_HOST });
  const succeed = (command: string): Promise<string> => expectExit(workspace, 0, command);
  const file = 'solutions/03-election/checkpoints/step-6.ts';
  await startCompose(workspace.folder, workspace.basePort, `--lineup=election=${join(root, file)}`);
  const page = await openController(workspace.folder);
  expect(await page.readView()).toHaveProperty('outdatedCode', undefined);

  appendFileSync(join(workspace.folder, file), '// An edit.\n');
  const notice = `another version of ${file}.`;
  expect((await page.readView())?.outdatedCode).toContain(notice);
  await expect.poll(() => succeed('status'), polling).toContain(notice);
  await succeed('kill node1');
  expect(await succeed('start node1')).toContain(notice);
});
