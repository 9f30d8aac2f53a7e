/** Finds out whether a file would run a new hand-in, and which volumes its nodes would get. */
import { globSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { t } from '@weekend/messages/t';
import { findEngine } from '@weekend/system/docker/engine';
import { tryRead } from '@weekend/system/files/atomic-file';
import { root } from '@weekend/system/paths';
import { readSolution } from '@weekend/workshop/files/solution';
import { findOrigin } from '@weekend/workshop/hand-in/copies';
import type { Lineup } from '@weekend/workshop/lineup';
import type { Solution } from '@weekend/workshop/main-path';
import { findNodesWithVolume } from '../first-voters.ts';
import { type GeneratedFile, parseGeneratedFile, settingsKey } from '../generated-file.ts';
import type { GeneratorOptions } from '../options.ts';
import type { EarlierFile } from '../project-name.ts';

/** What is known about the volumes that a new hand-in would get. `origin` is the name of the hand-in. */
export type HandInStore =
  | { kind: 'no-new-hand-in' }
  /** Another file of the folder has the same project. That file can fill the volumes later, even if none exists yet. */
  | { kind: 'shared'; origin: string; file: string }
  | { kind: 'no-engine'; origin: string }
  | { kind: 'listed'; origin: string; nodes: readonly string[] };

export async function readHandInStore(
  options: GeneratorOptions,
  earlier: EarlierFile | undefined,
  project: string,
): Promise<HandInStore> {
  const folder = dirname(options.output);
  for (const path of globSync('*.{yml,yaml}', { cwd: folder }).map((name) => join(folder, name))) {
    const text = path === options.output ? '' : tryRead(path);
    // Parsing a large file, such as pnpm's lockfile, is slow.
    const file = text.includes(settingsKey) ? parseGeneratedFile(text) : undefined;
    const origin = file?.project === project && findNewHandIn(options, file);
    if (origin) return { kind: 'shared', origin, file: path };
  }

  const origin = findNewHandIn(options, earlier);
  if (!origin) return { kind: 'no-new-hand-in' };
  const docker = await findEngine();
  if (!docker) return { kind: 'no-engine', origin };
  return { kind: 'listed', origin, nodes: await findNodesWithVolume(docker, project) };
}

/**
 * Returns the name of a hand-in that the earlier file does not run. The same path is not enough, because each download can
 * replace `submission.zip` with another student's work.
 */
export function findNewHandIn({ lineup }: { lineup: Lineup }, earlier: GeneratedFile | undefined): string | undefined {
  for (const [stage, file] of Object.entries(lineup)) {
    const copy = readCopy(file);
    const earlierCopy = readCopy(earlier?.lineup[stage]);
    if (!copy || isDeepStrictEqual(copy, earlierCopy)) continue;
    const { origin } = copy;
    return origin === earlierCopy?.origin ? t('compose-changed-hand-in', { origin }) : origin;
  }
  return undefined;
}

/** Returns the origin and the code of a stage's file, or undefined if the file is no copy of a hand-in. */
function readCopy(file: string | undefined): { origin: string; code: Solution } | undefined {
  if (file === undefined) return undefined;
  const path = resolve(root, file);
  const origin = findOrigin(path);
  return origin ? { origin, code: readSolution(path) } : undefined;
}
