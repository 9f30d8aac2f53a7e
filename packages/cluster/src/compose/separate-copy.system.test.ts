/** Tests the Compose project of a copied or renamed folder. Docker and the user's answer are mocks. */
// @module-tag isolated

import { once } from 'node:events';
import { cpSync, mkdirSync, readFileSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { dockerNameOf, image } from '../container.ts';
import { readVariable } from './env-file.ts';
import { generate } from './generate.ts';
import { parseGeneratedFile } from './generated-file.ts';
import { separateCopy } from './separate-copy.ts';

let workingFolders: string[];
let parent: string;
const at = (name: string): string => join(parent, name);
const projectOf = (name: string): string | undefined => readVariable(at(`${name}/.env`), 'COMPOSE_PROJECT_NAME');
const copy = (from: string, to: string): void => cpSync(at(from), at(to), { recursive: true });

async function generateIn(name: string): Promise<string | undefined> {
  mkdirSync(at(name), { recursive: true });
  await generate(['3', '--force', `--output=${at(`${name}/docker-compose.yml`)}`]);
  return projectOf(name);
}

async function startIn(name: string): Promise<string | undefined> {
  await separateCopy(at(name));
  return projectOf(name);
}

/** Writes the files as 0.21.0 did: the project is named after the folder's hash, and no folder is recorded. */
async function generateUnrecorded(name: string): Promise<string> {
  const [random, project] = [String(await generateIn(name)), dockerNameOf(at(name))];
  for (const file of ['.env', 'docker-compose.yml'].map((each) => at(`${name}/${each}`)))
    writeFileSync(
      file,
      readFileSync(file, 'utf8')
        .replace(random, project)
        .replace(/^(# Folder| {2}folder): .*\n/m, ''),
    );
  return project;
}

beforeEach(async () => {
  parent = temporaryFolder();
  workingFolders = [];
  const toContainer = (folder: string) => ({ Labels: { 'com.docker.compose.project.working_dir': folder } });
  const engine = createServer((_, response) => response.end(JSON.stringify(workingFolders.map(toContainer))));
  await once(engine.listen(at('docker.sock')), 'listening');
  vi.stubEnv('DOCKER_HOST', `unix://${at('docker.sock')}`);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    vi.restoreAllMocks();
    engine.close();
  });
});

function typeInTerminal(text: string): void {
  for (const name of ['stdin', 'stdout', 'stderr'] as const) {
    const stream = Object.assign(new PassThrough(), { isTTY: true });
    if (name === 'stdin') stream.end(text);
    vi.spyOn(process, name, 'get').mockReturnValue(stream as never);
  }
}

test.each([generateIn, startIn])('a copy gets its own project, once: %o', async (run) => {
  const project = await generateIn('original $1');
  copy('original $1', 'copy');
  const own = await run('copy');
  expect(own).not.toBe(project);
  expect([await run('copy'), await run('original $1')]).toEqual([own, project]);
  expect(readFileSync(at('copy/docker-compose.yml'), 'utf8')).toContain(`  project: ${own}\n`);
});

test('a copy with a file of 0.22.0 gets its own project and image, and keeps its other settings', async () => {
  const project = String(await generateIn('original $$1'));
  const stored = readFileSync(new URL('../../testing/compose-0.22.0.yml', import.meta.url), 'utf8');
  const text = stored.replace('"FOLDER"', () => JSON.stringify(at('original $$1')));
  mkdirSync(at('copy'));
  writeFileSync(at('copy/docker-compose.yml'), text.replace('raft-weekend-0123abcd', project));
  const own = await startIn('copy');
  const edited = readFileSync(at('copy/docker-compose.yml'), 'utf8');
  expect(parseGeneratedFile(edited)).toEqual({ ...parseGeneratedFile(text), project: own, folder: at('copy'), image });
  expect(edited).not.toContain(project);
});

test.each(['.env', 'docker-compose.yml'])('a copy without %s gets its own project', async (file) => {
  const project = await generateIn('original');
  copy('original', 'copy');
  rmSync(at(`copy/${file}`));
  expect(await generateIn('copy')).not.toBe(project);
});

test('a renamed folder keeps its project, and shares it neither with a new clone nor with its copy', async () => {
  const project = await generateIn('original');
  renameSync(at('original'), at('renamed'));
  expect(await generateIn('original')).not.toBe(project);
  expect(await startIn('renamed')).toBe(project);
  copy('renamed', 'copy');
  expect(await startIn('copy')).not.toBe(project);
});

test('a link to the folder is no copy', async () => {
  const project = await generateIn('original');
  symlinkSync(at('original'), at('link'), 'junction');
  expect([await generateIn('link'), await generateIn('original')]).toEqual([project, project]);
});

test('files without a recorded folder keep their project in their own folder, and then record it', async () => {
  const project = await generateUnrecorded('original');
  expect(await startIn('original')).toBe(project);
  copy('original', 'copy');
  expect(await startIn('copy')).not.toBe(project);
});

test('for files without a recorded folder, the folder of the containers decides', async () => {
  const project = await generateUnrecorded('original');
  workingFolders = [at('original')];
  copy('original', 'copy');
  expect(await generateIn('copy')).not.toBe(project);
  renameSync(at('original'), at('renamed'));
  await generateUnrecorded('original');
  expect(await generateIn('renamed')).toBe(project);
});

test('without containers, the user decides, and a script is refused', async () => {
  const project = await generateUnrecorded('original');
  copy('original', 'copy');
  renameSync(at('original'), at('renamed'));
  await expect(generateIn('copy')).rejects.toThrow('may be a copy');
  expect(projectOf('copy')).toBe(project);
  typeInTerminal('\n');
  expect(await generateIn('copy')).not.toBe(project);
  typeInTerminal('y\n');
  expect(await generateIn('renamed')).toBe(project);
});
