import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createFolder } from '../../testing/pages/reader-folder.ts';
import { commands, slowCommand } from './command-names.ts';
import { publicNames } from './public-names.ts';
import { readReleasedNames } from './released-names.ts';
import { formatRemovedNames, removedNamesFile } from './removed-names.ts';

test('every released name still exists, except exactly those that removed-names.md lists', {
  timeout: 600_000,
}, async () => {
  const folder = mkdtempSync(join(tmpdir(), 'weekend-names-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  await createFolder(folder, 'repository');
  const released = readReleasedNames().names;
  const skipped = Object.entries(released).filter(([group]) => slowCommand.test(group));
  const current = { ...(await publicNames(folder)), ...Object.fromEntries(skipped) };
  // Later test files share this thread, and run after the copy is deleted.
  expect(import.meta.resolve('@weekend/workshop/paths')).not.toContain(basename(folder));
  await expect(formatRemovedNames(released, current)).toMatchFileSnapshot(removedNamesFile);

  const pathsOfProtocol = Object.keys(current).filter((group) => group.startsWith('@weekend/protocol/'));
  expect(pathsOfProtocol).toContain('@weekend/protocol/runtime.suite');
  expect(pathsOfProtocol).not.toContain('@weekend/protocol/internal/replace-handlers');

  const withJson = Object.keys(current).filter((group) => current[group]?.includes('--json'));
  // `test` is another name for `grade`.
  expect(withJson.filter((group) => !(group.replace('weekend ', '') in commands))).toEqual(['weekend test']);
});
