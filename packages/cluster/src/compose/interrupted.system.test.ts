/** Tests that an interrupted run of the generator, or two runs at once, end as a single run does. */
import { spawnSync } from 'node:child_process';
import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '@weekend/system/paths';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { expect, test } from 'vitest';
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
