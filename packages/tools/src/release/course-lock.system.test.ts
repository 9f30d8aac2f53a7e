/**
 * Tests that a starter's own `course.yaml` locks all solutions. This starter has readable copies of all
 * solutions, as after an update from a release without the course.
 */
import { spawnSync } from 'node:child_process';
import { cpSync, globSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest';
import { encryptReference } from '../../../cli/src/unlock/encrypted-reference.ts';
import { createFolder } from '../../testing/pages/reader-folder.ts';

const temp = realpathSync(mkdtempSync(join(tmpdir(), 'weekend-course-lock-')));
const folder = join(temp, 'starter');
const reference = 'solutions/03-election/election.ts';

beforeAll(async () => {
  await createFolder(folder, 'starter');
  cpSync(join(folder, 'solutions'), join(temp, 'solutions'), { recursive: true });
}, 600_000);

beforeEach(() => {
  cpSync(join(temp, 'solutions'), join(folder, 'solutions'), { recursive: true });
  write('course.yaml', 'stages: 03');
});

afterAll(() => rmSync(temp, { recursive: true, force: true }));

const write = (path: string, text: string): void => writeFileSync(join(folder, path), text);

/** Runs Node.js, and answers yes to a question. Returns the output, followed by the exit code. */
function node(args: readonly string[], cwd: string = folder): string {
  const env = { ...process.env, WEEKEND_LANG: 'en' };
  const { stdout, stderr, status } = spawnSync(process.execPath, args, { cwd, env, encoding: 'utf8', input: 'y\n' });
  return `${stdout}${stderr}exit ${status}`.replaceAll(/\s+/g, ' ');
}

const weekend = (command: string, cwd?: string): string =>
  node([join(folder, 'packages/cli/bin/weekend.js'), ...command.split(' ')], cwd);

const listReadable = (): string[] =>
  globSync('solutions/03-election/**/*.ts', { cwd: folder }).filter(
    (path) => !readFileSync(join(folder, path), 'utf8').startsWith('weekend-sealed:'),
  );

test('`unlock` and `diff` refuse a stage that counts and an extra, also beside another course.yaml', () => {
  write('docs/course.yaml', 'unlock: true');
  expect(weekend('unlock election --yes', join(folder, 'docs'))).toMatch(/keeps all solutions locked.*exit 2/);
  expect(weekend('diff election --against reference')).toMatch(/keeps all solutions locked.*exit 2/);
  expect(weekend('unlock kv-store --yes')).toMatch(/keeps all solutions locked.*exit 2/);
  expect(listReadable()).toEqual([]);
});

test('the last hint offers the comparison only if it can open, and `catch-up` still works', () => {
  const locked = weekend('hint election majority --all');
  expect(locked).toMatch(/last hint. Ask your mentor.*catch-up election/);
  expect(locked).not.toContain('--against');
  expect(weekend('catch-up election')).toMatch(/election the reference solution.*exit 0/);
  expect(listReadable()).toEqual([]);
  write('course.yaml', 'stages: 03\nunlock: true');
  expect(weekend('hint election majority --all')).toContain('diff election --against reference');
  expect(weekend('unlock election --yes')).toContain('exit 0');
  expect(listReadable()).toContain(reference);
});

test('the unknown command `solution` leads to the comparison only if it can open', () => {
  const locked = weekend('solution election');
  expect(locked).toMatch(/solutions are locked.*weekend hint/);
  expect(locked).not.toContain('diff');
  write('course.yaml', 'stages: 03\nunlock: true');
  expect(weekend('solution election')).toContain('diff STAGE --against reference');
});

test('the workbench offers no comparison, and refuses a request for one', () => {
  const script = `await import('./packages/sealed/src/register.ts');
    const backend = (await import('./packages/cli/src/workbench/workbench-backend.ts')).createWorkbenchBackend();
    console.log(backend.stages().some((card) => card.canCompare));
    console.log(backend.hint('election', 'majority', 0).hasReference);
    for (const call of [backend.compare, backend.unlock])
      await (async () => call('kv-store'))().catch(({ message }) => console.log(message));`;
  expect(node(['--input-type=module', '-e', script])).toMatch(
    /^false false (Cannot open [^.]*keeps all solutions locked[^C]*){2}exit 0/,
  );
});

test('a mistake in the course opens nothing, and does not stop a hint', () => {
  write('course.yaml', 'stages: 03\nunlock: yes');
  expect(weekend('unlock election --yes')).toMatch(/course.yaml.*line 2.*exit 2/);
  expect(weekend('hint election majority --all')).toMatch(/last hint. Ask your mentor.*exit 0/);
  expect(listReadable()).toEqual([]);
});

test('an overwritten reference does not open the checkpoints', () => {
  cpSync(join(folder, 'exercises/03-election/election.ts'), join(folder, reference));
  weekend('unlock election --yes');
  weekend('diff election --against reference');
  expect(listReadable()).toEqual([reference]);
});

test('a kit’s key opens a stage that counts', () => {
  const key = 'K7QM-2XWT-9HJC';
  mkdirSync(join(folder, 'kit'));
  onTestFinished(() => rmSync(join(folder, 'kit'), { recursive: true }));
  write('kit/references.json', JSON.stringify({ election: encryptReference(JSON.stringify([[reference, '']]), key) }));
  expect(weekend('hint election majority --all')).not.toContain('--against');
  expect(weekend(`unlock election ${key}`)).toContain('exit 0');
  expect(listReadable()).toEqual([reference]);
});
