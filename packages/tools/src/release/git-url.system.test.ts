/** Tests the installation of this repository from its Git URL. npm builds the packages on the user's computer. */

import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createGitRepository } from '../../testing/git-repository.ts';
import { runReadmeExamples } from '../../testing/readme-examples.ts';
import { npm } from './npm.ts';

const temp = mkdtempSync(join(tmpdir(), 'weekend-git-url-'));
const project = join(temp, 'project');
afterAll(() => rmSync(temp, { recursive: true, force: true }));

beforeAll(() => {
  mkdirSync(project);
  writeFileSync(join(project, 'package.json'), '{}');
  npm(
    project,
    'install',
    '--allow-git=root',
    '--no-audit',
    '--no-fund',
    createGitRepository(join(temp, 'repository'), 'stages: 3\n'),
  );
}, 600_000);

test('the first example of each README runs on the oldest supported Node and on ours', {
  timeout: 300_000,
}, async () => {
  await runReadmeExamples(project, 'raft-weekend');
});

test('its program writes the folder in which students work, with the committed course', () => {
  const program = join(project, 'node_modules/.bin/create-raft-weekend');
  const printed = execFileSync(program, ['my-weekend'], { cwd: project, encoding: 'utf8' });
  expect(printed).toMatch(/your mentor’s course.*locked in this course/s);
  expect(readFileSync(join(project, 'my-weekend/course.yaml'), 'utf8')).toBe('stages: 3\n');
  expect(existsSync(join(project, 'my-weekend/exercises/03-election/election.ts'))).toBe(true);
});

test('an archive without .git, as npm downloads it from GitHub, keeps its handouts', { timeout: 600_000 }, () => {
  const archive = join(temp, 'archive');
  createGitRepository(archive);
  rmSync(join(archive, '.git'), { recursive: true });
  writeFileSync(join(archive, 'docs/handout.md'), '# Handout\n');
  npm(archive, 'pack', '--dry-run', '--silent');
  const files = JSON.parse(String(brotliDecompressSync(readFileSync(join(archive, 'release/create/folder.json.br')))));
  expect(files['docs/handout.md']).toBe('# Handout\n');
});
