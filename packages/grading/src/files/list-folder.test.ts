import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { listFilesBelow, listFolder } from './list-folder.ts';

test('leaves out the files of Finder and Explorer, but no other hidden file', () => {
  const folder = mkdtempSync(join(tmpdir(), 'list-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, 'a'));
  for (const path of ['b.ts', '._b.ts', '.DS_Store', '.gitignore', '._a', 'a/c.ts', 'a/._c.ts', 'a/Thumbs.db'])
    writeFileSync(join(folder, path), '');
  expect(listFolder(folder)).toEqual(['.gitignore', 'a', 'b.ts']);
  expect(listFilesBelow(folder)).toEqual(['.gitignore', 'a/c.ts', 'b.ts']);
});
