import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { createTestWorkspace } from '@weekend/workshop/testing/test-workspace';
import { workspacePaths } from '@weekend/workshop/workspace/workspace-paths';
import { expect, onTestFinished, test, vi } from 'vitest';

test('an event of 512 encoded bytes is sent, and a larger one is refused', async () => {
  vi.spyOn(workspacePaths, 'home', 'get').mockReturnValue(createTestWorkspace().home);
  // These modules read the workspace's path when they load.
  const { serveControl } = await import('./control.ts');
  const { event } = await import('./requests.ts');

  const onRequest = vi.fn();
  const member = await serveControl('student', onRequest);
  onTestFinished(() => void member.close());
  // The payload has 476 bytes. The name and the encoding add 36 bytes.
  const payload = 'é'.repeat(238);
  await expect(event('deploy', `${payload}x`, { name: 'student' })).rejects.toThrow('513 bytes, and Serf allows 512');
  await event('deploy', payload, { name: 'student' });
  expect(onRequest).toHaveBeenCalledExactlyOnceWith({ kind: 'event', name: 'deploy', payload });

  // A named pipe of Windows cannot be closed in one direction, so a member must reply while the connection is open.
  const socket = connect(member.address() as string);
  socket.write('{"kind":"members"}\n');
  expect(await text(socket)).toBe('null');
});
