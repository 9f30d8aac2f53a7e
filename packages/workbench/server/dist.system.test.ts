/** Tests when the pages are built again. Any changed package that the pages contain must cause a new build. */
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { hashOf } from './dist.ts';

function repository() {
  const root = mkdtempSync(join(tmpdir(), 'weekend-dist-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const write = (path: string, text: string) => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  };
  const manifest = (name: string, needs: string) =>
    write(`packages/${name}/package.json`, JSON.stringify({ dependencies: needs ? { [needs]: 'workspace:*' } : {} }));
  manifest('workbench', '@weekend/trace-view');
  manifest('trace-view', '@weekend/protocol');
  manifest('protocol', '');
  manifest('cli', '@weekend/workbench');
  return { root, write };
}

test.each([
  'packages/workbench/app/main.tsx',
  'packages/workbench/server/code/packages.ts',
  'packages/trace-view/src/diagram/svg.ts',
  'packages/protocol/src/copy.ts',
  'packages/workshop/stubs/election.ts.txt',
  'pnpm-lock.yaml',
])('a change of %s causes a new build, and undoing it does not', (path) => {
  const { root, write } = repository();
  write(path, 'before');
  const before = hashOf(root);
  write(path, 'after');
  expect(hashOf(root)).not.toBe(before);
  write(path, 'before');
  expect(hashOf(root)).toBe(before);
});

test.each([
  'packages/trace-view/src/diagram/svg.test.ts',
  'packages/cli/src/main.ts',
  'packages/workbench/server/app.ts',
])('a change of %s does not affect the pages', (path) => {
  const { root, write } = repository();
  const before = hashOf(root);
  write(path, 'x');
  expect(hashOf(root)).toBe(before);
});

// Because of a trailing slash, an earlier version found no files. All hashes were equal, so the workbench served outdated pages.
test('a trailing slash in the root’s path makes no difference', () => {
  const { root, write } = repository();
  write('packages/workbench/app/main.tsx', 'before');
  const before = hashOf(`${root}/`);
  expect(before).toBe(hashOf(root));
  write('packages/workbench/app/main.tsx', 'after');
  expect(hashOf(`${root}/`)).not.toBe(before);
});

test('a copy in another folder has the same hash', () => {
  const { root } = repository();
  const other = mkdtempSync(join(tmpdir(), 'weekend-dist-'));
  onTestFinished(() => rmSync(other, { recursive: true }));
  cpSync(root, other, { recursive: true });
  expect(hashOf(other)).toBe(hashOf(root));
});
