/** Small Git repositories for the tests of `update`. They ignore the Git settings of this computer. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { root } from '@weekend/system/paths';

type Files = Record<string, string | Buffer>;

/** A command returns its output, which ends with "exit N" after a failure. */
export interface Repository {
  path: string;
  run(program: string, ...args: string[]): string;
  git(...args: string[]): string;
  write(files: Files): void;
  read(file: string): string;
  commit(files: Files): void;
  update(...args: string[]): string;
  /** Updates, and runs each Git command that the updater names. Throws if the advice does not end. */
  updateWithAdvice(beforeCommand?: (output: string) => void): string;
}

export function repository(path: string, author = 'ada'): Repository {
  mkdirSync(path, { recursive: true });
  const names = ['AUTHOR', 'COMMITTER'].flatMap((role) => [
    [`GIT_${role}_NAME`, author],
    [`GIT_${role}_EMAIL`, `${author}@example.org`],
  ]);
  const env = { PATH: process.env.PATH, HOME: path, GIT_CONFIG_NOSYSTEM: '1', ...Object.fromEntries(names) };
  const run = (program: string, ...args: string[]): string => {
    const { stdout, stderr, status } = spawnSync(program, args, { cwd: path, env, encoding: 'utf8' });
    return status === 0 ? `${stdout}${stderr}`.trim() : `${stdout}${stderr}exit ${status}`;
  };
  const git = (...args: string[]): string => run('git', ...args);
  const update = (...args: string[]): string => run(process.execPath, 'packages/create/update-clone.js', ...args);
  const write = (files: Files): void => {
    for (const [file, content] of Object.entries(files)) {
      mkdirSync(dirname(join(path, file)), { recursive: true });
      writeFileSync(join(path, file), content);
    }
  };
  return {
    path,
    run,
    git,
    write,
    update,
    read: (file) => readFileSync(join(path, file), 'utf8'),
    commit(files) {
      write(files);
      git('add', '--all');
      git('commit', '--message=Change');
    },
    updateWithAdvice(beforeCommand) {
      let output = update();
      for (let round = 0; round < 20; round++) {
        const command = /Run `git (.*)`/.exec(output)?.[1];
        if (!command) return output;
        beforeCommand?.(output);
        git(...command.split(' '));
        output = update();
      }
      throw new Error(`The advice does not end: ${output}`);
    },
  };
}

/** Returns a repository without commits that has the updater. Its installation is an empty program. */
export function courseRepository(path: string, updater = join(root, 'packages/create')): Repository {
  const course = repository(path, 'mentor');
  course.git('init', '--initial-branch=main');
  for (const file of ['.gitattributes', '.gitignore']) cpSync(join(root, file), join(path, file));
  cpSync(updater, join(path, 'packages/create'), { recursive: true });
  course.write({ 'packages/cli/bootstrap/start.js': '' });
  return course;
}
