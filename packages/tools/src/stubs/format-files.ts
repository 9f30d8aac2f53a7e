/** Formats generated files with Biome. One process formats all of them, because starting it takes longer than the work. */
import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { root } from '@weekend/workshop/paths';

export interface GeneratedFile {
  /** The path from the root. It decides which of Biome's rules apply. */
  file: string;
  text: string;
}

/** Returns the files with formatted texts. Works in a temporary folder, so only the root's `biome.json` applies. */
export function formatFiles<File extends GeneratedFile>(files: readonly File[]): File[] {
  const folder = mkdtempSync(join(tmpdir(), 'weekend-format-'));
  try {
    copyFileSync(join(root, 'biome.json'), join(folder, 'biome.json'));
    for (const { file, text } of files) {
      mkdirSync(dirname(join(folder, file)), { recursive: true });
      writeFileSync(join(folder, file), text);
    }
    runBiome(folder);
    return files.map((each) => ({ ...each, text: readFileSync(join(folder, each.file), 'utf8') }));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function runBiome(cwd: string): void {
  const biome = join(root, 'node_modules', '@biomejs', 'biome', 'bin', 'biome');
  const args = [biome, 'check', '--write', '--vcs-enabled=false', '--colors=off'];
  const { stderr, error } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8' });
  // Reads the summary, because Biome also exits with 1 if a formatted file breaks a rule of the linter.
  if (!/^Checked \d+ file/m.test(stderr)) throw new Error(`Biome failed: ${error?.message ?? stderr}`);
}
