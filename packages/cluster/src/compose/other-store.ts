/** Refuses to give other people's code the volumes of an earlier cluster, which can contain another student's keys. */
import { existsSync, globSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { t } from '@weekend/messages/t';
import { findEngine } from '@weekend/system/docker/engine';
import { CommandRefused } from '@weekend/system/errors';
import { tryRead } from '@weekend/system/files/atomic-file';
import { displayPath, isInside, root } from '@weekend/system/paths';
import { quoteArgument } from '@weekend/system/terminal/command-line';
import { findOrigin } from '@weekend/workshop/hand-in/copies';
import type { Lineup } from '@weekend/workshop/lineup';
import { formatCompose } from '../attach/next-commands.ts';
import { findNodesWithVolume } from './first-voters.ts';
import { type GeneratedFile, parseGeneratedFile, settingsKey } from './generated-file.ts';
import { removalCommand, volumesBeyond } from './leftover-volumes.ts';
import type { ComposeOptions, StackOptions } from './options.ts';

/** `hasKey`: whether the folder has a cluster key, which outlives a deleted compose file. */
export async function refuseOtherComposeStore(
  options: ComposeOptions,
  earlier: (GeneratedFile & { path: string }) | undefined,
  project: string,
  hasKey: boolean,
): Promise<void> {
  refuseSharedProject(options, project);
  const origin = findNewOrigin(options, earlier);
  if (!origin) return;
  const docker = await findEngine();
  if (!docker && (earlier || hasKey)) throw new CommandRefused(t('compose-store-unknown', { origin }));
  const nodes = docker ? await findNodesWithVolume(docker, project) : [];
  if (nodes.length === 0) return;

  const compose = earlier ? formatCompose(earlier.path) : `docker compose -p ${quoteArgument(project)}`;
  const leftovers = earlier ? volumesBeyond(earlier.nodes, nodes, project) : [];
  const commands = [
    `${compose} down -v --remove-orphans`,
    ...(leftovers.length > 0 ? [removalCommand(leftovers)] : []),
  ];
  throw new CommandRefused([t('compose-other-store', { origin }), ...commands].join('\n  '));
}

/** Throws if another file of the folder has the same project. That file can fill the volumes later, even if none exists yet. */
function refuseSharedProject(options: ComposeOptions, project: string): void {
  const folder = dirname(options.output);
  for (const path of globSync('*.{yml,yaml}', { cwd: folder }).map((name) => join(folder, name))) {
    const text = path === options.output ? '' : tryRead(path);
    // Parsing a large file, such as pnpm's lockfile, is slow.
    const file = text.includes(settingsKey) ? parseGeneratedFile(text) : undefined;
    const origin = file?.project === project && findNewOrigin(options, file);
    if (origin) throw new CommandRefused(t('compose-shared-store', { origin, file: displayPath(path) }));
  }
}

/** The volumes of a stack are on several machines, so only the user can know whether they still exist. */
export function refuseOtherStackStore(
  options: StackOptions,
  earlier: GeneratedFile | undefined,
  keyFile: string,
): void {
  const origin = findNewOrigin(options, earlier);
  const files = [...(earlier ? [options.output] : []), ...(existsSync(keyFile) ? [keyFile] : [])];
  if (origin && files.length > 0)
    throw new CommandRefused(t('stack-other-store', { origin, files: files.map(displayPath).join(', ') }));
}

/** Returns a hand-in that the earlier file does not run. All files in the folder of `--submission` are one hand-in. */
function findNewOrigin(
  { lineup, submission }: ComposeOptions | StackOptions,
  earlier: GeneratedFile | undefined,
): string | undefined {
  const listOrigins = (files: Lineup): string[] =>
    Object.values(files)
      .flatMap((file) => findOrigin(resolve(root, file)) ?? [])
      .map((origin) => (submission && isInside(origin, submission) ? submission : origin));
  const known = listOrigins(earlier?.lineup ?? {});
  return listOrigins(lineup).find((origin) => !known.includes(origin));
}
