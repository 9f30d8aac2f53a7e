// @module-tag isolated

import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { expect, onTestFinished, test, vi } from 'vitest';
import { ComposeAttachment } from './compose-attachment.ts';

test('the page finds no Compose cluster while the engine answers only pings', async () => {
  const folder = temporaryFolder();
  writeFileSync(join(folder, 'compose.yaml'), '');
  const unanswered: unknown[] = [];
  const engine = createServer(({ url }, response) => (url === '/_ping' ? response.end('OK') : unanswered.push(url)));
  await once(engine.listen(join(folder, 'docker.sock')), 'listening');
  vi.stubEnv('DOCKER_HOST', `unix://${engine.address()}`);
  for (const name of ['DOCKER_CONTEXT', 'DOCKER_TLS_VERIFY', 'DOCKER_CERT_PATH']) vi.stubEnv(name, undefined);
  const cwd = vi.spyOn(process, 'cwd').mockReturnValue(folder);
  onTestFinished(() => {
    cwd.mockRestore();
    vi.unstubAllEnvs();
    engine.close().closeAllConnections();
  });
  expect(await new ComposeAttachment().find()).toBeUndefined();
  expect(unanswered).toEqual([expect.stringContaining('/containers/json')]);
});
