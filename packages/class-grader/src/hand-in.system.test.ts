/** Tests the hand-in that the manual describes: a ZIP file of the folder `exercises` of an installed clone. */
import { cpSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { findStage, referenceFile } from '@weekend/workshop/stages';
import { copyRepository } from '@weekend/workshop/testing/repository-copy';
import { weekend } from '@weekend/workshop/testing/weekend';
import { expect, test } from 'vitest';
import { zip } from '../testing/archives.ts';

test('a ZIP file of `exercises` contains no package, and gets its points', { timeout: 300_000 }, async () => {
  const clone = copyRepository();
  cpSync(referenceFile(findStage('coordinates')), join(clone, 'exercises/10-coordinates/coordinates.ts'));
  const names = listFiles(clone, 'exercises');
  expect(names.find((name) => name.includes('node_modules/@'))).toBeUndefined();

  const folder = temporaryFolder();
  writeFileSync(join(folder, 'anna.zip'), zip(names.map((name) => ({ name, data: readFileSync(join(clone, name)) }))));
  const { stdout } = await weekend('class', 'grade', folder, '--no-docker', '--stage', 'coordinates');
  expect(stdout).toMatch(/anna +100\b/);
});

/** Follows links, as `zip -r` does. */
function listFiles(clone: string, path: string): string[] {
  if (statSync(join(clone, path)).isFile()) return [path];
  return readdirSync(join(clone, path)).flatMap((name) => listFiles(clone, `${path}/${name}`));
}
