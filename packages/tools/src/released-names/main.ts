/**
 * Runs `npm run released-names -- COMMIT…`: installs each released commit in a temporary folder, and adds its names to the list.
 * Writes into `docs/UPGRADING.md` which marks have changed since each commit, and which names the latest commit does not have.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { root } from '@weekend/workshop/paths';
import { runProgram } from '@weekend/workshop/programs';
import { Command } from 'commander';
import { formatChangedMarks, gradeNewFiles } from './changed-marks.ts';
import { publicNames } from './public-names.ts';
import type { Names } from './released-names.ts';
import { addReleasedNames, readReleasedNames } from './released-names.ts';
import { formatRemovedNames } from './removed-names.ts';
import { upgradingFile, upgradingWith } from './upgrading-page.ts';

const { args } = new Command('npm run released-names --')
  .argument('[commit...]', 'The released commits')
  .showHelpAfterError()
  .parse();

const git = (...words: string[]): string => execFileSync('git', words, { cwd: root, encoding: 'utf8' }).trim();

for (const name of args) {
  const commit = git('rev-parse', '--short=8', '--verify', `${name}^{commit}`);
  const names = await namesIn((folder) => {
    install(commit, folder);
    writeChangedMarks(commit, folder);
  });
  console.log(`${commit}: ${addReleasedNames(commit, names)} new names`);
}
const current = await namesIn((folder) => install(git('rev-parse', 'HEAD'), folder));
writeFileSync(upgradingFile, upgradingWith('removed names', formatRemovedNames(readReleasedNames().names, current)));

/** Does nothing for the first releases, which have no tables of points. */
function writeChangedMarks(commit: string, folder: string): void {
  if (!existsSync(join(folder, 'solutions/12-scheduling/points.txt'))) return;
  gradeNewFiles(folder);
  writeFileSync(upgradingFile, upgradingWith(`marks since ${commit}`, formatChangedMarks(folder)));
}

async function namesIn(fill: (folder: string) => void): Promise<Names> {
  const folder = mkdtempSync(join(tmpdir(), 'weekend-release-'));
  try {
    fill(folder);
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
