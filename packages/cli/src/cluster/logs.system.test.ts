/** Tests `cluster logs` with a real node. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, onTestFinished, test } from 'vitest';
import { startWorkspace } from '../../testing/cluster-workspace.ts';

test('`logs -f` ends when its pipe is closed and a node prints more', async () => {
  const { bin, cluster, env, folder, up } = await startWorkspace();
  expect(await cluster(...up)).toMatchObject({ code: 0 });
  const follower = spawn(process.execPath, [bin, 'cluster', 'logs', '-f'], { cwd: folder, env });
  onTestFinished(() => void follower.kill('SIGKILL'));
  const exit = once(follower, 'exit');

  await once(follower.stdout, 'data');
  follower.stdout.destroy();
  await cluster('stop');
  expect(await exit).toEqual([0, null]);
});
