/** Runs `npm run released-names -- COMMIT…`: installs each released commit in a temporary folder, and adds its names to the list. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { root } from '@weekend/workshop/paths';
import { runProgram } from '@weekend/workshop/programs';
import { Command } from 'commander';
import { publicNames } from './public-names.ts';
import { addReleasedNames } from './released-names.ts';

const { args } = new Command('npm run released-names --')
  .argument('<commit...>', 'The released commits')
  .showHelpAfterError()
  .parse();

for (const name of args) {
  const folder = mkdtempSync(join(tmpdir(), 'weekend-release-'));
  try {
    const git = (...words: string[]): string => execFileSync('git', words, { cwd: root, encoding: 'utf8' }).trim();
    const commit = git('rev-parse', '--short=8', '--verify', `${name}^{commit}`);
    git('clone', '--quiet', '--no-checkout', root, folder);
    git('-C', folder, 'checkout', '--quiet', commit);
    if (runProgram('npm', ['start'], { cwd: folder, stdio: ['ignore', 'ignore', 'inherit'] }).status !== 0)
      throw new Error(`Cannot install ${commit}: npm start failed`);
    console.log(`${commit}: ${addReleasedNames(commit, await publicNames(folder))} new names`);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
