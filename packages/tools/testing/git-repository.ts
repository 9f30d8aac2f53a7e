/** A Git repository with the current files of this repository. npm installs only what is committed. */
import { execFileSync } from 'node:child_process';
import { cpSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { root } from '@weekend/system/paths';

const generated = ['.git', '.results', '.turbo', '.weekend', 'node_modules'];

/** Creates the repository in `folder`, with `course` as its `course.yaml`. Returns its URL, from which `npm install` can install it. */
export function createGitRepository(folder: string, course?: string): string {
  cpSync(root, folder, { recursive: true, filter: (from) => !generated.includes(basename(from)) });
  const git = (...args: string[]) => execFileSync('git', args, { cwd: folder, stdio: ['ignore', 'ignore', 'inherit'] });
  git('init', '--quiet');
  git('add', '.');
  if (course) {
    writeFileSync(join(folder, 'course.yaml'), course);
    git('add', '--force', 'course.yaml');
  }
  git('-c', 'user.name=Test', '-c', 'user.email=test@example.org', 'commit', '--quiet', '--message=Test');
  return `git+file://${folder}`;
}
