import {
  chmodSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { expect, test } from 'vitest';
import { mirror } from './mirror.ts';

function createCopy(): { original: string; copy: string } {
  const original = temporaryFolder();
  const copy = join(temporaryFolder(), 'copy');
  mkdirSync(join(original, 'folder'));
  for (const path of ['file', 'folder/inner']) {
    writeFileSync(join(original, path), 'old');
    utimesSync(join(original, path), 1e9, 1e9);
  }
  symlinkSync('file', join(original, 'link'));
  mirror(original, copy);
  return { original, copy };
}

function describeEntry(path: string): unknown[] {
  const stats = lstatSync(path);
  if (stats.isSymbolicLink()) return [readlinkSync(path)];
  if (stats.isFile()) return [stats.mode, readFileSync(path, 'utf8')];
  return readdirSync(path).map((name) => [name, describeEntry(join(path, name))]);
}

function replaceByLink(path: string, target: string): void {
  rmSync(path, { recursive: true });
  symlinkSync(target, path);
}

test.for<[string, (copy: string) => void]>([
  ['an edit that keeps the size', (copy) => writeFileSync(join(copy, 'folder/inner'), 'new')],
  ['a new file', (copy) => writeFileSync(join(copy, 'folder/added'), '')],
  ['a deleted folder', (copy) => rmSync(join(copy, 'folder'), { recursive: true })],
  ['a new mode', (copy) => chmodSync(join(copy, 'file'), 0o700)],
  ['a new target of a link', (copy) => replaceByLink(join(copy, 'link'), 'missing')],
  ['a new link without a target', (copy) => symlinkSync('missing', join(copy, 'added'))],
])('undoes %s', ([, change]) => {
  const { original, copy } = createCopy();
  change(copy);
  mirror(original, copy);
  expect(describeEntry(copy)).toEqual(describeEntry(original));
});

test('replaces a link to another folder, and leaves that folder alone', () => {
  const { original, copy } = createCopy();
  const other = temporaryFolder();
  writeFileSync(join(other, 'own'), '');
  replaceByLink(join(copy, 'folder'), other);
  mirror(original, copy);
  expect(describeEntry(copy)).toEqual(describeEntry(original));
  expect(readdirSync(other)).toEqual(['own']);
});

test('does not write an unchanged file again, and removes a name that is left out', () => {
  const { original, copy } = createCopy();
  const { ctimeMs, ino } = lstatSync(join(copy, 'file'));
  mirror(original, copy, ['inner']);
  expect(lstatSync(join(copy, 'file'))).toMatchObject({ ctimeMs, ino });
  expect(readdirSync(join(copy, 'folder'))).toEqual([]);
});
