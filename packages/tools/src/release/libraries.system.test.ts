/** Tests `@weekend/checkers` and `@weekend/client` as users install them: from the packed files. */

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { root } from '@weekend/system/paths';
import { afterAll, expect, test } from 'vitest';
import { runReadmeExamples } from '../../testing/readme-examples.ts';
import { buildLibrary } from './build-library.ts';
import { npm, npmPack } from './npm.ts';

const temp = mkdtempSync(join(tmpdir(), 'weekend-libraries-'));
afterAll(() => rmSync(temp, { recursive: true, force: true }));

test('the first example of each README runs on the oldest supported Node and on ours', {
  timeout: 300_000,
}, async () => {
  const archives: string[] = [];
  for (const name of ['checkers', 'client']) {
    await buildLibrary(name, join(temp, name));
    archives.push(npmPack(join(temp, name), temp));
  }
  const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  expect(archives.map((archive) => basename(archive))).toEqual([
    `weekend-checkers-${version}.tgz`,
    `weekend-client-${version}.tgz`,
  ]);
  const project = join(temp, 'project');
  mkdirSync(project);
  writeFileSync(join(project, 'package.json'), '{}');
  npm(project, 'install', '--offline', '--no-audit', '--no-fund', '--silent', ...archives);
  await runReadmeExamples(project, '@weekend');
});
