/** Tests that the commands take a hand-in as it has arrived: a file, a folder or an archive. */
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { writeZip } from '@weekend/class-grader/write-zip';
import { root } from '@weekend/system/paths';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { copyRepository } from '@weekend/workshop/testing/repository-copy';
import { referenceText } from '@weekend/workshop/testing/submissions';
import { weekend as weekendHere } from '@weekend/workshop/testing/weekend';
import { expect, test } from 'vitest';
import { startWorkspace } from '../../testing/cluster-workspace.ts';

const exercise = 'exercises/03-election/election.ts';
const quick = ['--milestone', 'majority'];

/** Returns the path of the folder `ada` with these files. `ada.zip` beside it contains the same. */
function handIn(files: Record<string, string>): string {
  const folder = join(temporaryFolder(), 'ada');
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  writeFileSync(`${folder}.zip`, writeZip(Object.entries(files).map(([name, data]) => ({ name, data }))));
  return folder;
}

const inParts = { [exercise]: "export * from './rules.ts';", 'exercises/03-election/rules.ts': referenceText };

test.for(['', '.zip'])('each command finds the stage in ada%s, and names its file', async (ending) => {
  const path = handIn({ ...inParts, 'exercises/03-election/election-try.ts': 'export const election = {};' }) + ending;
  const { weekend } = await startWorkspace();
  const using = `Using ${join(path, exercise)}\n`;
  for (const [code, ...words] of [
    [0, 'grade', 'election', ...quick, '--submission', path],
    [0, 'grade', 'election', ...quick, '--lineup', `election=${path}`],
    [0, 'replay', 'election', ...quick, '--submission', path],
    [1, 'diff', 'election', '--submission', path],
  ] as const) {
    const result = await weekend(...words);
    expect([result.code, result.stderr]).toEqual([code, expect.stringContaining(using)]);
  }
});

test('a named file is taken whatever its name, with a renamed import', async () => {
  const { weekend } = await startWorkspace();
  const folder = handIn({ 'kv-store.ts.txt': "export * from './rules.ts';", 'rules (1).ts': referenceText });
  expect((await weekend('grade', 'election', ...quick, '--submission', join(folder, 'kv-store.ts.txt'))).code).toBe(0);
});

test('the command to grade again names the archive, and not its copy', async () => {
  const { weekend } = await startWorkspace();
  const archive = `${handIn(inParts)}.zip`;
  const { stdout } = await weekend('grade', 'election', ...quick, '--submission', archive);
  expect(stdout).toContain(`grade election --submission ${archive}`);
});

test.for(['.zip', '/election.ts.txt'])('watch refuses ada%s, because a copy does not follow edits', async (ending) => {
  const { weekend } = await startWorkspace();
  const path = handIn({ 'election.ts.txt': referenceText }) + ending;
  const { code, stderr } = await weekend('watch', 'election', '--submission', path);
  expect([code, stderr.replaceAll(/\s+/g, ' ')]).toEqual([2, expect.stringContaining('would miss your changes')]);
});

test.for<[Record<string, string>, string]>([
  [{ 'notes.txt': '' }, 'it does not contain election.ts'],
  [{ 'work.rar': 'Rar!' }, 'it is a RAR archive'],
  [{ 'election.ts': referenceText, 'election (1).ts': 'export const election = {};' }, 'are different solutions'],
])('refuses the hand-in %#', async ([files, reason]) => {
  const { code, stderr } = await weekendHere('grade', 'election', '--submission', `${handIn(files)}.zip`);
  expect([code, stderr]).toEqual([2, expect.stringContaining(reason)]);
});

test.for(['.zip', `/${exercise}`])('the generator puts ada%s into the image, but not into Git', (ending) => {
  const cwd = copyRepository();
  const run = (program: string, ...words: string[]): string =>
    execFileSync(program, words, { cwd, encoding: 'utf8', stdio: 'pipe' });
  cpSync(join(root, 'generate-compose.ts'), join(cwd, 'generate-compose.ts'));
  const path = handIn(inParts) + ending;
  const printed = run(process.execPath, 'generate-compose.ts', '3', `--lineup=election=${path}`);
  expect(printed.replaceAll('\n', '')).toContain(join(path));

  const compose = readFileSync(join(cwd, 'docker-compose.yml'), 'utf8');
  const [, copy = ''] = /"election": "\/app\/(exercises\/.+)"/.exec(compose) ?? [];
  expect(readFileSync(join(cwd, copy, '../rules.ts'), 'utf8')).toBe(referenceText);
  run('git', 'init');
  expect(run('git', 'status', '--short', '--untracked-files', 'exercises')).not.toContain('hand-ins');
});
