/** Chooses the advice for a node whose data is lost. Only some clusters can replace a node. */
import { t } from '@weekend/messages/t';
import { quoteArgument } from '@weekend/system/terminal/command-line';
import { displaySource } from '@weekend/workshop/hand-in/copies';
import type { Lineup } from '@weekend/workshop/lineup';
import { adviceKey } from './attach/advice.ts';
import { clusterCommand } from './cluster-command.ts';
import { can } from './config/abilities.ts';
import type { ClusterConfig } from './config/cluster-config.ts';
import { listOwnFiles } from './config/cluster-lineup.ts';

/** Returns whether an error of a node says that its data folder is damaged, incomplete, or that of another node. */
export const reportsLostData = (reason: string): boolean =>
  // An error while loading quotes the student's own text.
  !/^Cannot load/.test(reason) && /is damaged|is missing|it belongs to /.test(reason);

export const hasOneNode = ({ nodes }: ClusterConfig): boolean => nodes.length === 1;

export const adviseRestore = (config: ClusterConfig): string =>
  t(adviceKey('only-node-restore', config), { cluster: clusterCommand() });

/** Puts a warning before `advice` if the student's log store reads the data, because that file can report intact data as damaged. */
export function warnOfOwnLogStore(lineup: Lineup, advice: string): string {
  const file = listOwnFiles(lineup).find((own) => own === lineup['log-store']);
  return file ? `${t('data-may-be-intact', { file: displaySource(file) })}\n${advice}` : advice;
}

export function adviseOnLostData(config: ClusterConfig, node: string): string {
  const { store, members } = can(config.lineup);
  if (store && hasOneNode(config)) return adviseRestore(config);
  if (members) return t(adviceKey('replace-node', config), { node, cluster: clusterCommand() });
  return `${t('cannot-replace-node')} ${adviseDeletion(config)}`;
}

/** With the project's name, Compose also deletes the volumes that the file no longer lists. */
export function adviseDeletion(config: ClusterConfig): string {
  const project = quoteArgument(config.project?.name ?? '');
  return t(adviceKey('start-new-cluster', config), { cluster: clusterCommand(), project });
}

export const explainMissingData = (config: ClusterConfig, node: string): string =>
  t('cluster-data-missing', { node, advice: adviseOnLostData(config, node) });
