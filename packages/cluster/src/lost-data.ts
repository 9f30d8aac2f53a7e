/** Chooses the advice for a node whose data is lost. `cluster replace` needs other nodes, so the only node needs a backup. */
import { t } from '@weekend/messages/t';
import { displaySource } from '@weekend/workshop/hand-in/copies';
import type { Lineup } from '@weekend/workshop/lineup';
import { adviceKey } from './attach/advice.ts';
import { clusterCommand } from './cluster-command.ts';
import type { ClusterConfig } from './config/cluster-config.ts';
import { listOwnFiles } from './config/cluster-lineup.ts';

/** Returns whether an error of a node says that its data folder is damaged, incomplete, or that of another node. */
export const reportsLostData = (reason: string): boolean => /is damaged|is missing|it belongs to /.test(reason);

export const hasOneNode = ({ nodes }: ClusterConfig): boolean => nodes.length === 1;

export const adviseRestore = (config: ClusterConfig): string =>
  t(adviceKey('only-node-restore', config), { cluster: clusterCommand() });

/** Puts a warning before `advice` if the student's log store reads the data, because that file can report intact data as damaged. */
export function warnOfOwnLogStore(lineup: Lineup, advice: string): string {
  const file = listOwnFiles(lineup).find((own) => own === lineup['log-store']);
  return file ? `${t('data-may-be-intact', { file: displaySource(file) })}\n${advice}` : advice;
}

export function explainMissingData(config: ClusterConfig, node: string): string {
  return hasOneNode(config)
    ? t('only-node-data-missing', { node, advice: adviseRestore(config) })
    : t('cluster-data-missing', { node, command: `${clusterCommand()} replace ${node}` });
}
