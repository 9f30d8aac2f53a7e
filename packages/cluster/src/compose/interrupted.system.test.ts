/** Tests that an interrupted run of the generator, or two runs at once, end as a single run does, also in a read-only clone. */
import { spawnSync } from 'node:child_process';
import { chmodSync, cpSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '@weekend/system/paths';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { copyRepository } from '@weekend/workshop/testing/repository-copy';
import { expect, onTestFinished, test } from 'vitest';
import { readVariable } from './env-file.ts';
import { generate } from './generate.ts';
import { parseGeneratedFile } from './generated-file.ts';

const argsFor = (folder: string): string[] => ['3', '--force', '-o', join(folder, 'docker-compose.yml')];

/** Runs the generator, and kills it before it renames a file for the `count`th time. Returns whether it got that far. */
function killBeforeRename(count: number, folder: string): boolean {
  const hook = `import fs from 'node:fs';
    import { syncBuiltinESMExports } from 'node:module';
    const { renameSync } = fs;
    let count = 0;
    fs.renameSync = (...args) => (++count === ${count} ? process.kill(process.pid, 'SIGKILL') : renameSync(...args));
    syncBuiltinESMExports();`;
  const args = ['--import', `data:text/javascript,${encodeURIComponent(hook)}`, join(root, 'generate-compose.ts')];
  return spawnSync(process.execPath, [...args, ...argsFor(folder)]).status !== 0;
}

/** Returns the project of a folder, after checking that both files name it. */
function readProject(folder: string): string | undefined {
  const project = readVariable(join(folder, '.env'), 'COMPOSE_PROJECT_NAME');
  expect(project).toMatch(/^raft-weekend-[0-9a-f]{8}$/);
  expect(parseGeneratedFile(readFileSync(join(folder, 'docker-compose.yml'), 'utf8'))?.project).toBe(project);
  return project;
}

test.each([1, 2])('after a kill before rename %i, the next run gives the folder its own project', async (count) => {
  const folder = temporaryFolder();
  expect(killBeforeRename(count, folder)).toBe(true);
  expect(readdirSync(folder).filter((name) => !name.endsWith('.tmp'))).toEqual(count === 1 ? [] : ['.env']);
  await generate(argsFor(folder));
  readProject(folder);
});

test('a first run writes each file once', () => {
  expect(killBeforeRename(3, temporaryFolder())).toBe(false);
});

test.each([1, 2])('after a kill before rename %i, a copied folder is still separated', async (count) => {
  const [original, copy] = [temporaryFolder(), temporaryFolder()];
  await generate(argsFor(original));
  cpSync(original, copy, { recursive: true });
  expect(killBeforeRename(count, copy)).toBe(true);
  expect((await generate(argsFor(copy))).join()).not.toContain('To keep the data');
  expect(readProject(copy)).not.toBe(readProject(original));
});

test('of two first runs at once, the second one finds the file of the first', async () => {
  const folder = temporaryFolder();
  const runs = ['3', '5'].map((nodes) => generate([nodes, '-o', join(folder, 'docker-compose.yml')]));
  const errors = (await Promise.allSettled(runs)).flatMap((run) => ('reason' in run ? String(run.reason) : []));
  expect(errors).toEqual([expect.stringContaining('already exists')]);
  readProject(folder);
});

test.for([false, true])('a read-only clone writes elsewhere, one run at a time (it has .weekend: %s)', (wasUsed) => {
  const [clone, folder] = [copyRepository(), temporaryFolder()];
  if (wasUsed) mkdirSync(join(clone, '.weekend'), { mode: 0o555 });
  chmodSync(clone, 0o555);
  onTestFinished(() => chmodSync(clone, 0o755));
  const script = `const { generate } = await import('@weekend/cluster/compose/generate');
    const runs = process.argv.slice(1).map((file, i) => generate([String(3 + i), '-o', file]));
    for (const { reason } of await Promise.allSettled(runs)) console.log(reason?.message ?? 'written');`;
  const files = [folder, folder, clone, join(folder, 'missing')].map((each) => join(each, 'docker-compose.yml'));
  // The user root can write to each folder, so it gives up that right. Another user could not enter a private temporary folder.
  const withoutOverride = process.getuid?.() === 0 ? ['setpriv', '--bounding-set=-dac_override'] : [];
  const [program = '', ...args] = [...withoutOverride, process.execPath, '--input-type=module', '-e', script, ...files];
  const { stdout } = spawnSync(program, args, { cwd: clone });
  expect(String(stdout)).toMatch(/^written\n.*already exists.*permission.*folder does not exist/s);
  readProject(folder);
});
