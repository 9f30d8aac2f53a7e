/**
 * Defines the platforms of students' computers, with Node's names for them. Adds the programs for each platform to a
 * kit, which is a student's folder that runs without a network.
 */

import { cpSync, existsSync, mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { didYouMean } from '@weekend/messages/did-you-mean';
import { t } from '@weekend/messages/t';
import { UserError } from '@weekend/system/errors';
import { createTempFolder } from '@weekend/system/files/temp-folder';
import { root } from '@weekend/system/paths';
import { runProgram } from '@weekend/system/programs';
import { extractSync } from 'tar';
import { isPinnedNode, nodePackages } from '../../bootstrap/node-packages.js';
import { readManifest } from '../student-folder/package-json.ts';

export const platforms = ['linux-x64', 'linux-arm64', 'darwin-x64', 'darwin-arm64', 'win32-x64'] as const;

export type Platform = (typeof platforms)[number];

/** Parses a list such as `linux-x64,win32-x64`. Each omitted platform saves about 70 MB. */
export function platformsFrom(text: string | undefined): readonly Platform[] {
  if (text === undefined) return platforms;
  return text.split(',').map((word) => {
    const found = platforms.find((platform) => platform === word.trim());
    if (found) return found;
    throw new UserError(
      t('kit-no-platform', { word, meant: didYouMean(word, platforms), names: platforms.join(', ') }),
    );
  });
}

/**
 * Adds a platform's Node.js and TypeScript compiler to a kit. Downloads Node.js, and a compiler that is not installed here.
 * Returns the paths of both programs in the kit.
 */
export function addPlatform(kit: string, platform: Platform): string[] {
  const nodePackage = nodePackages[platform];
  const extension = platform.startsWith('win32') ? '.exe' : '';
  const program = `node${extension}`;
  const node = join(kit, 'kit', platform, program);
  mkdirSync(join(kit, 'kit', platform), { recursive: true });
  withPackage(nodePackage.name, nodePackage.version, platform, (folder) => cpSync(join(folder, 'bin', program), node));
  if (!isPinnedNode(node, nodePackage)) throw new UserError(t('kit-wrong-hash', { name: nodePackage.name, platform }));

  const compiler = `@typescript/typescript-${platform}`;
  const version = readManifest(join(root, 'node_modules/typescript')).version as string;
  withPackage(compiler, version, platform, (folder) =>
    cpSync(folder, join(kit, 'node_modules', compiler), { recursive: true }),
  );
  return [`kit/${platform}/${program}`, `node_modules/${compiler}/lib/tsc${extension}`];
}

/** Calls `use` with the folder of an installed or downloaded package. */
function withPackage(name: string, version: string, platform: Platform, use: (folder: string) => void): void {
  const installed = join(root, 'node_modules', name);
  if (existsSync(installed)) {
    use(installed);
    return;
  }
  using temp = createTempFolder('weekend-kit-');
  const args = ['pack', '--silent', '--prefer-offline', '--fetch-retries=0', `${name}@${version}`];
  const packed = runProgram('npm', args, { cwd: temp.path });
  const archive = readdirSync(temp.path).find((file) => file.endsWith('.tgz'));
  if (packed.status !== 0 || archive === undefined) throw new UserError(t('kit-download', { name, platform }));
  extractSync({ file: join(temp.path, archive), cwd: temp.path, strict: true });
  use(join(temp.path, 'package'));
}
