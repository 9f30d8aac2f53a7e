/** The notice for containers that differ from their compose file, and for a compose file that leaves out a finished stage. */
import { relative } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { t } from '@weekend/messages/t';
import { tryRead } from '@weekend/system/files/atomic-file';
import { quoteArgument } from '@weekend/system/terminal/command-line';
import type { Lineup } from '@weekend/workshop/lineup';
import type { Stage } from '@weekend/workshop/stages';
import { type WorkspacePaths, workspacePaths } from '@weekend/workshop/workspace/workspace-paths';
import { formatGenerateAgain, isChosen, readFlags } from '../compose/generate-again.ts';
import { parseGeneratedFile } from '../compose/generated-file.ts';
import { listReadyStages } from '../config/cluster-lineup.ts';
import type { ComposeContainer, ComposeProject } from '../config/parse-cluster-config.ts';

interface Differences {
  /** The containers that the file no longer lists. */
  leftover: readonly ComposeContainer[];
  /** The containers for which the file names another lineup. */
  outdated: readonly ComposeContainer[];
  /** The stages that the student has finished since the file was generated. */
  ready: readonly Stage[];
}

/** Returns the differences and the commands that remove them, or undefined if no difference is known. */
export function describeFileNotice(project: ComposeProject, at: WorkspacePaths = workspacePaths): string | undefined {
  const { name, file, containers } = project;
  if (!file) return undefined;
  const generated = parseGeneratedFile(tryRead(file));
  const listed = generated?.services;
  if (!listed || ![...listed.values()].some(Boolean)) return undefined;

  const differences: Differences = {
    leftover: containers.filter(({ service }) => !listed.has(service)),
    outdated: containers.filter((node) => !isDeepStrictEqual(node.lineup, listed.get(node.service) ?? node.lineup)),
    ready: listReadyStages(generated, at).filter((stage) => !isChosen(stage, generated)),
  };
  const findings = formatDifferences(differences, relative('.', file));
  if (findings.length === 0) return undefined;

  const advice = chooseAdvice(differences, listed);
  const output = relative('.', file);
  const args = [String(generated.nodes), ...(output === 'docker-compose.yml' ? [] : ['-o', output])];
  // The generator keeps the subnet of a compose file by itself.
  const flags = readFlags({ ...generated, subnet: undefined });
  const commands = differences.ready.length > 0 ? [formatGenerateAgain(args, flags)] : [];
  // With the project's name, Compose also deletes the volumes that the file no longer lists.
  if (advice !== 'restart') commands.push(`docker compose -p ${quoteArgument(name)} down -v --remove-orphans`);
  commands.push('docker compose up --build --wait');
  return [...findings, t(`compose-advice-${advice}`), ...commands.map((command) => `  ${command}`)].join('\n');
}

function formatDifferences({ leftover, outdated, ready }: Differences, file: string): string[] {
  const listIds = (nodes: readonly ComposeContainer[]): string => nodes.map(({ id }) => id).join(', ');
  const numbers = ready.map(({ number }) => number).join(t('lineup-comma'));
  const lines: string[] = [];
  if (leftover.length > 0) lines.push(t('compose-leftover-nodes', { file, nodes: listIds(leftover) }));
  if (outdated.length > 0) lines.push(t('compose-outdated-nodes', { file, nodes: listIds(outdated) }));
  if (ready.length > 0) lines.push(t('compose-files-ready', { file, numbers }));
  return lines;
}

function chooseAdvice(
  { leftover, outdated, ready }: Differences,
  listed: ReadonlyMap<string, Lineup | undefined>,
): 'other-store' | 'fewer-nodes' | 'restart' {
  // Only the log store that wrote the data can read it.
  const store = 'log-store';
  const hasOtherStore = outdated.some(({ service, lineup }) => lineup[store] !== listed.get(service)?.[store]);
  if (hasOtherStore || ready.some(({ name }) => name === store)) return 'other-store';
  // A node stays a voter when its container is removed, so `up --remove-orphans` alone could leave no majority.
  return leftover.length > 0 ? 'fewer-nodes' : 'restart';
}
