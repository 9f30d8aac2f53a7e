/** Tests the systems that cannot use the private redirect page. `one-tab.system.test.ts` tests that page. */
// @module-tag isolated

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { afterEach, expect, test, vi } from 'vitest';
import { openBrowser } from './open-browser.ts';

afterEach(() => vi.unstubAllEnvs());

test.each([
  ['WSL_DISTRO_NAME', 'Ubuntu'],
  ['CODESPACES', 'true'],
])('with %s, the browser receives the link instead of a file', async (name, value) => {
  const folder = temporaryFolder();
  const opened = join(folder, 'opened');
  writeFileSync(opened, '');
  for (const program of ['open', 'xdg-open'])
    writeFileSync(join(folder, program), `#!/bin/sh\necho "$@" >"${opened}"\n`, { mode: 0o755 });
  vi.stubEnv('PATH', folder).stubEnv(name, value);
  const link = 'http://127.0.0.1:8090/?token=secret';
  openBrowser(link);
  expect(await vi.waitUntil(() => readFileSync(opened, 'utf8').trim(), 60_000)).toBe(link);
});
