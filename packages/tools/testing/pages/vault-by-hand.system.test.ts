/** Runs the block of chapter 13 that unseals Vault several times, with a shell function in place of Vault. */
import { spawnSync } from 'node:child_process';
import { globSync, mkdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { findCodeBlocks } from '@weekend/book/code-blocks';
import { readPage } from '@weekend/book/pages';
import { root } from '@weekend/system/paths';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { expect, test } from 'vitest';

const programs = `
npx() { shift; "$NODE" "$CLI" "$@"; }
vault() {
  [ "$SERVER" = up ] || return 1
  case "$*" in
    'operator init -status') [ -f key ] ;;
    'operator init') [ ! -f key ] && echo $$ > key && npx weekend secret split --shares 5 --threshold 3 --out $$ key >&2 && cat $$/* ;;
    *) echo "Unseal Key 1: $3" >> entered ;;
  esac
}
`;

test('the block keeps the keys of each Vault, and stops at an error', () => {
  const blocks = findCodeBlocks(readPage({ source: 'book/en/13-real-programs.md' }));
  const block = blocks.find(({ code }) => code.includes('operator init'))?.code ?? '';
  const cwd = temporaryFolder();
  mkdirSync(join(cwd, '.weekend'));
  const env = { ...process.env, INIT_CWD: cwd, NODE: process.execPath, CLI: join(root, 'packages/cli/bin/weekend.js') };
  const run = (script: string, SERVER = 'up') =>
    spawnSync('bash', ['-c', programs + script], { cwd, env: { ...env, SERVER }, encoding: 'utf8' });
  function expectToUnseal(): void {
    const { status, stderr } = run(block);
    expect(status, stderr).toBe(0);
    expect(run('npx weekend secret combine entered').stdout).toBe(readFileSync(join(cwd, 'key'), 'utf8'));
    rmSync(join(cwd, 'entered'));
  }

  expectToUnseal();
  expect(run(block, 'down').status).toBe(1);
  expectToUnseal();
  rmSync(join(cwd, 'key'));
  expectToUnseal();
  const files = globSync('.weekend/*/init.txt', { cwd }).map((file) => statSync(join(cwd, file)));
  expect(files.filter(({ size }) => size > 0).map(({ mode }) => mode & 0o777)).toEqual([0o600, 0o600]);
});
