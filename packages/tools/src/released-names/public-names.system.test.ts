import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { root } from '@weekend/workshop/paths';
import { expect, onTestFinished, test } from 'vitest';
import { createFolder } from '../pages/reader-folder.ts';
import { publicNames } from './public-names.ts';
import { findMissing, readReleasedNames } from './released-names.ts';

test('every released name still exists, except exactly those that UPGRADING.md lists', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'weekend-names-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  await createFolder(folder, 'repository');
  const missing = findMissing(readReleasedNames().names, await publicNames(folder));
  // A missing name includes its values and its inner keys.
  const outermost = missing.filter(
    ({ group, name }) => !missing.some((other) => other.group === group && name.startsWith(`${other.name}.`)),
  );
  const lost = outermost.map(({ group, name }) => `${group}: ${name}`);
  expect(lost.sort()).toEqual(listedAsLost().sort());
});

/** Reads rows such as "| GROUP, GROUP | `id.value` `id` |". */
function listedAsLost(): string[] {
  const [, section = ''] = readFileSync(join(root, 'docs/UPGRADING.md'), 'utf8').split(
    '## Names that could not be restored',
  );
  return [...section.matchAll(/^\| (.+?) \| (`.+`) \|$/gm)].flatMap(([, groups = '', names = '']) =>
    groups
      .replaceAll('`', '')
      .split(', ')
      .flatMap((group) => names.split(' ').map((name) => `${group}: ${name.replaceAll('`', '')}`)),
  );
}
