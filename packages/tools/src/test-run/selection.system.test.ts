/** Tests which files Vitest selects with the root's configuration. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '@weekend/system/paths';
import { expect, onTestFinished, test } from 'vitest';

const runVitest = (folder: string, ...args: string[]): string =>
  execFileSync(process.execPath, [join(root, 'node_modules/vitest/vitest.mjs'), ...args], {
    cwd: join(root, folder),
    encoding: 'utf8',
  });

const listFiles = (folder: string, ...args: string[]): string => runVitest(folder, 'list', ...args, '--filesOnly');

test('the filter of the second tier runs a file without tags, unless the first tier lists it', () => {
  const args = ['storage/small-file.system', 'storage/data-format.system', '--tags-filter=release', '--reporter=tap'];
  const results = runVitest('.', 'run', ...args).match(/^ok .*/gm);
  expect(results?.filter((line) => !line.includes('# SKIP'))).toEqual([expect.stringContaining('small-file')]);
});

test.each([[[]], [['--maxWorkers', '1']]])('in the root, the arguments %j select no system test', (args) => {
  const files = listFiles('.', ...args);
  expect(files).toContain('steps.test.ts');
  expect(files).toContain('exercises/03-election/');
  expect(files).not.toContain('.system.test.ts');
});

test('a named file and the script of a package select system tests', () => {
  expect(listFiles('.', 'test-run/selection.system.test.ts')).toContain('selection.system.test.ts');
  expect(listFiles('packages/tools', '--config', '../../vitest.config.ts')).toContain('selection.system.test.ts');
});

test('the name of a stage selects no system test', () => {
  const files = listFiles('.', 'gossip');
  expect(files).toContain('exercises/09-gossip/');
  expect(files).not.toContain('.system.test.ts');
});

test('the copy of an edited test that an update has saved is not selected', () => {
  mkdirSync(join(root, '.weekend'), { recursive: true });
  const copies = mkdtempSync(join(root, '.weekend', 'before-update-'));
  onTestFinished(() => rmSync(copies, { recursive: true }));
  writeFileSync(join(copies, 'election.test.ts'), '');

  const files = listFiles('.', 'election');
  expect(files).toContain('exercises/03-election/election.test.ts');
  expect(files).not.toContain('before-update-');
});

test('a Node.js that cannot run TypeScript loads the configuration, and only exercises allow a focused test', () => {
  const script = `
    const vitest = await (await import('vitest/node')).createVitest('test', { watch: false });
    console.log(vitest.projects.filter(({ config }) => config.allowOnly).map(({ name }) => name).join());
    await vitest.close();`;
  const args = ['--no-experimental-strip-types', '--input-type=module', '--eval', script];
  const env = { ...process.env, NODE_OPTIONS: '' };
  expect(execFileSync(process.execPath, args, { cwd: root, env, encoding: 'utf8' }).trim()).toBe('exercises');
});
