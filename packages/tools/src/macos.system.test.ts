/** Runs a copy of the repository as on a Mac, as far as Linux can imitate one: behind a link, and with the files of Finder. */

import { execFile, execFileSync } from 'node:child_process';
import { cpSync, globSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { root } from '@weekend/system/paths';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { copyRepository } from '@weekend/workshop/testing/repository-copy';
import { expect, test } from 'vitest';

/** Tests that list folders, or that use other code without /proc. */
const affectedTests = [
  'packages/book/src/same-in-both.test.ts',
  'packages/cluster/src/docker/context.test.ts',
  'packages/grading/src/texts/texts.test.ts',
  'packages/runner/src/isolation/limits/watch.system.test.ts',
  'packages/tools/src/stubs/stubs.test.ts',
  'solutions/05-kv-store/locks.test.ts',
];

const reference = readFileSync(join(root, 'solutions/03-election/election.ts'), 'utf8');

test('the affected tests, a grade, an endless loop and a cluster work as on macOS', { timeout: 900_000 }, async () => {
  const { folder, node, weekend } = imitateMac();
  expect(await node('--print', 'process.platform')).toBe('darwin\nexit 0');
  const vitest = ['node_modules/vitest/vitest.mjs', 'run', '--no-isolate', '--maxWorkers=1'];
  expect(await node(...vitest, ...affectedTests)).toMatch(`Test Files  ${affectedTests.length} passed`);

  const file = join(folder, 'exercises/03-election/election.ts');
  writeFileSync(file, reference);
  expect(await weekend('grade', 'election', '--seeds', '3')).toMatch(/exit 0$/);

  writeFileSync(file, reference.replace(/^ {2}onNewerTerm\(.*\n/m, '$&    while (state.currentTerm >= 0) {}\n'));
  mkdirSync(join(folder, 'class/ada'), { recursive: true });
  cpSync(file, join(folder, 'class/ada/election.ts'));
  expect(await weekend('grade', 'election')).toMatch(/did not return within 6 seconds/);
  expect(await weekend('class', 'grade', 'class', '--no-docker', '--stage', 'election')).toMatch(
    /ada · election: 0 of/,
  );

  expect(await weekend('cluster', 'scenario', 'leader-down', '--lineup', 'reference')).toMatch(/exit 0$/);
});

test('Git ignores the files of Finder, also in a starter', () => {
  const paths = ['.DS_Store', 'exercises/03-election/._election.ts'];
  for (const home of ['.', 'packages/cli/src/student-folder/files']) {
    const cwd = temporaryFolder();
    cpSync(join(root, home, '.gitignore'), join(cwd, '.gitignore'));
    const git = (...args: string[]) =>
      execFileSync('git', ['-c', 'core.excludesFile=', ...args], { cwd, encoding: 'utf8' });
    git('init', '--quiet');
    expect(
      git('check-ignore', ...paths)
        .trim()
        .split('\n'),
    ).toEqual(paths);
  }
});

/** The functions resolve to the output of a program, followed by its exit code. */
function imitateMac() {
  const copy = copyRepository();
  for (const path of ['docs', ...globSync(['*.{json,ts,md,yaml}', '.dockerignore', '.gitignore'], { cwd: root })])
    cpSync(join(root, path), join(copy, path), { recursive: true });
  const exclude = (path: string): boolean => ['node_modules', 'dist'].includes(basename(path));
  const paths = globSync('{packages,exercises,solutions,docs}/**', { cwd: copy, exclude }).map((path) =>
    join(copy, path),
  );
  for (const parent of new Set(paths.map(dirname))) writeFileSync(join(parent, '.DS_Store'), '\0\0\0\x01Bud1');
  for (const path of paths) writeFileSync(join(dirname(path), `._${basename(path)}`), '\0\x05\x16\x07Mac OS X');
  // On macOS, /tmp and /var are links.
  const [folder, temp] = [copy, temporaryFolder()].map((target) => {
    const link = join(temporaryFolder(), 'link');
    symlinkSync(target, link);
    return link;
  }) as [string, string];
  const imitation = `--import=${join(copy, 'packages/tools/testing/as-macos.ts')}`;
  const env = { ...process.env, NODE_OPTIONS: imitation, PWD: folder, TMPDIR: temp, NO_COLOR: '1', WEEKEND_LANG: 'en' };
  const node = (...args: string[]): Promise<string> =>
    new Promise((resolve) => {
      execFile(process.execPath, args, { cwd: folder, env }, (error, stdout, stderr) =>
        resolve(`${stdout}${stderr}exit ${error ? error.code : 0}`),
      );
    });
  return { folder, node, weekend: (...args: string[]) => node(join(folder, 'packages/cli/bin/weekend.js'), ...args) };
}
