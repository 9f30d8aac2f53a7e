/** Provides the output of `weekend site` to the tests. In `npm test`, they share this module, so the command runs only once. */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { weekend } from '@weekend/workshop/testing/weekend';
import { expect } from 'vitest';

/** The files stay in memory, because no test file knows whether it is the last one and must delete them. */
let building: Promise<Map<string, Buffer>> | undefined;

export async function copySite(folder: string): Promise<void> {
  building ??= buildSite();
  for (const [path, content] of await building) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
}

async function buildSite(): Promise<Map<string, Buffer>> {
  const site = join(mkdtempSync(join(tmpdir(), 'weekend-site-')), 'site');
  try {
    const stdout = expect.stringContaining('the default course');
    expect(await weekend('site', site)).toMatchObject({ code: 0, stderr: '', stdout });
    const files = readdirSync(site, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }) => join(parentPath, name));
    return new Map(files.map((file) => [relative(site, file), readFileSync(file)]));
  } finally {
    rmSync(dirname(site), { recursive: true, force: true });
  }
}
