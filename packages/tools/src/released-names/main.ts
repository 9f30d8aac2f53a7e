/**
 * Runs `npm run released-names -- COMMIT…`: installs each released commit in a temporary folder, and adds its names to the list.
 * Writes into `removed-names.md` which names the latest commit does not have.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { root } from '@weekend/workshop/paths';
import { runProgram } from '@weekend/workshop/programs';
import { Command } from 'commander';
import { publicNames } from './public-names.ts';
import type { Names } from './released-names.ts';
import { addReleasedNames, readReleasedNames } from './released-names.ts';
import { formatRemovedNames, removedNamesFile } from './removed-names.ts';

const { args } = new Command('npm run released-names --')
  .argument('[commit...]', 'The released commits')
  .showHelpAfterError()
  .parse();

const git = (...words: string[]): string => execFileSync('git', words, { cwd: root, encoding: 'utf8' }).trim();

for (const name of args) {
  const commit = git('rev-parse', '--short=8', '--verify', `${name}^{commit}`);
  console.log(`${commit}: ${addReleasedNames(commit, await namesOf(commit))} new names`);
}
const current = await namesOf(git('rev-parse', 'HEAD'));
writeFileSync(removedNamesFile, formatRemovedNames(readReleasedNames().names, current));

async function namesOf(commit: string): Promise<Names> {
  const folder = mkdtempSync(join(tmpdir(), 'weekend-release-'));
  try {
    install(commit, folder);
    return await publicNames(folder, { withSlow: true });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function install(commit: string, folder: string): void {
  git('clone', '--quiet', '--no-checkout', root, folder);
  git('-C', folder, 'checkout', '--quiet', commit);
  if (runProgram('npm', ['start'], { cwd: folder, stdio: ['ignore', 'ignore', 'inherit'] }).status !== 0)
    throw new Error(`Cannot install ${commit}: npm start failed`);
}
