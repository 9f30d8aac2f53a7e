/** Tests that a student's ZIP file runs as a cluster on a real Docker engine. */
// @module-tag release

import { spawnSync } from 'node:child_process';
import { copyFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeZip } from '@weekend/class-grader/write-zip';
import { dockerNameOf } from '@weekend/cluster/container';
import { listFilesBelow } from '@weekend/grading/list-folder';
import { root } from '@weekend/system/paths';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { referenceText } from '@weekend/workshop/testing/submissions';
import { expect, onTestFinished, test } from 'vitest';
import { startWorkspace } from '../../testing/cluster-workspace.ts';
import { writeStudentFolder } from '../student-folder/write-student-folder.ts';

/** Returns the path of a ZIP file with a starter's `exercises`, in which the election is solved in a module. */
async function zipStarter(): Promise<string> {
  const starter = temporaryFolder();
  await writeStudentFolder(starter, () => {});
  const exercises = join(starter, 'exercises');
  writeFileSync(join(exercises, '03-election/election.ts'), "export * from './rules.ts';\n");
  writeFileSync(join(exercises, '03-election/rules.ts'), `${referenceText}\nconsole.log('Rules by Ada');\n`);

  const archive = join(temporaryFolder(), 'ada.zip');
  const read = (path: string): Buffer => readFileSync(join(exercises, path));
  const files = listFilesBelow(exercises).map((path) => ({ name: `exercises/${path}`, data: read(path) }));
  writeFileSync(archive, writeZip(files));
  return archive;
}

test('the zipped exercises of a starter run in containers', { timeout: 600_000, tags: ['docker'] }, async () => {
  const archive = await zipStarter();
  const { basePort, cluster, folder } = await startWorkspace({ DOCKER_HOST: process.env.DOCKER_HOST });
  copyFileSync(join(root, '.dockerignore'), join(folder, '.dockerignore'));
  onTestFinished(async () => {
    await cluster('down');
    spawnSync('docker', ['image', 'rm', dockerNameOf(folder)]);
  }, 120_000);

  const lineup = `--lineup=reference,election=${archive}`;
  const up = await cluster('up', '3', '--runtime=docker', lineup, `--base-port=${basePort}`);
  expect(up.code, up.stdout + up.stderr).toBe(0);
  rmSync(archive);

  expect((await cluster('logs', 'n1')).stdout).toContain('Rules by Ada');
  expect((await cluster('status')).stdout.replaceAll(/\s+/g, '')).toContain(`${archive}(chosen:03)`);
  const url = `http://127.0.0.1:${basePort}/v1/kv/greeting`;
  await fetch(url, { method: 'PUT', body: 'hello' });
  expect(await (await fetch(`${url}?raw`)).text()).toBe('hello');
});
