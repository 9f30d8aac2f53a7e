/**
 * Tests the package `create-raft-weekend`: it creates a student's folder, a Git clone of this folder is complete, and
 * `npm start` and a cluster work in the clone.
 */
import { execFile, execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Registry, startRegistry } from '../../testing/registry.ts';
import { buildStarter } from './build-starter.ts';
import { npm, npmPack } from './npm.ts';

const temp = mkdtempSync(join(tmpdir(), 'weekend-starter-'));
const folder = join(temp, 'My-Weekend');
const clone = join(temp, 'clone');
const home = join(temp, 'home');
/** The folder with the student's Node and npm. */
const programs = dirname(execFileSync('which', ['npm'], { encoding: 'utf8' }));
let archive: string;
let registry: Registry;

const create = () =>
  npm(temp, 'exec', '--yes', '--offline', `--package=${archive}`, '--', 'create-raft-weekend', 'My-Weekend');

beforeAll(async () => {
  registry = await startRegistry();
  await buildStarter(join(temp, 'package'), { lockfile: false });
  archive = npmPack(join(temp, 'package'), temp);
}, 300_000);

afterAll(() => {
  registry.close();
  rmSync(temp, { recursive: true, force: true });
});

test('it writes a folder with the chosen name, and refuses to overwrite one', () => {
  expect(create()).toContain('cd My-Weekend');
  expect(JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))).toMatchObject({ name: 'my-weekend' });
  expect(create).toThrow();
});

test('a template repository made from the folder contains all of its files', () => {
  const git = (cwd: string, ...args: string[]) =>
    execFileSync('git', args, { cwd, stdio: ['ignore', 'ignore', 'inherit'] });
  git(folder, 'add', '.');
  git(folder, '-c', 'user.name=Test', '-c', 'user.email=test@example.org', 'commit', '--quiet', '--message=Start');
  git(temp, 'clone', '--quiet', folder, clone);
  expect(filesIn(clone)).toEqual(filesIn(folder));
});

test('`npm start` installs the packages and shows the next step', { timeout: 300_000 }, async () => {
  mkdirSync(home);
  const PATH = [programs, '/usr/bin', '/bin'].join(delimiter);
  const env = { PATH, HOME: home, npm_config_registry: registry.url };
  const { stdout } = await promisify(execFile)('npm', ['start'], { cwd: clone, env });
  expect(stdout).toContain('Next: 01');
});

// Tests only one cluster. `kit.system.test.ts` tests all commands in a folder with the same files.
test('a cluster runs in the folder', { timeout: 300_000 }, async () => {
  const options = { cwd: clone, env: { PATH: [programs, '/usr/bin', '/bin'].join(delimiter), HOME: home } };
  const command = ['weekend', 'cluster', 'scenario', 'leader-down', '--nodes', '3', '--lineup', 'election=reference'];
  const { stdout } = await promisify(execFile)('npx', command, options);
  expect(stdout).toContain('became leader');
});

const filesIn = (path: string): string[] =>
  readdirSync(path, { recursive: true, encoding: 'utf8' })
    .filter((file) => !/^\.git(\/|$)/.test(file))
    .sort();
