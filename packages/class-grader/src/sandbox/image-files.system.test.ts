/** Tests without Docker that the judge's part of an image has each package that the judge imports. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, symlinkSync } from 'node:fs';
import { basename, join } from 'node:path';
import { listFolder } from '@weekend/grading/list-folder';
import { root } from '@weekend/system/paths';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { expect, test } from 'vitest';
import { swarmImage } from './image.ts';

test('the judge loads with only the files of its image', () => {
  const folder = temporaryFolder();
  const paths = swarmImage.contents.find(({ to }) => to === 'judge')?.from ?? [];
  const filter = (path: string) => basename(path) !== 'node_modules';
  for (const path of paths) cpSync(join(root, path), join(folder, path), { recursive: true, filter });
  mkdirSync(join(folder, 'node_modules/@weekend'));
  for (const name of listFolder(join(folder, 'packages')))
    symlinkSync(join(folder, 'packages', name), join(folder, 'node_modules/@weekend', name), 'junction');

  const code = "await import('./packages/class-grader/src/run-isolated.ts'); await import('@weekend/workshop/stages');";
  const args = ['--no-warnings', '--input-type=module', '--eval', code];
  const { status, stderr } = spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' });
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
});
