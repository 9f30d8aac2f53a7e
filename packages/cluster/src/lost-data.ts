/** Chooses the advice for a node whose data is lost. `cluster replace` needs other nodes, so the only node needs a backup. */
import { t } from '@weekend/messages/t';
import { adviceKey } from './attach/advice.ts';
import { clusterCommand } from './cluster-command.ts';
import type { ClusterConfig } from './config/cluster-config.ts';

/** Returns whether an error of a node says that its data folder is damaged, incomplete, or that of another node. */
export const reportsLostData = (reason: string): boolean => /is damaged|is missing|it belongs to /.test(reason);

export const hasOneNode = ({ nodes }: ClusterConfig): boolean => nodes.length === 1;

export const adviseRestore = (config: ClusterConfig): string =>
  t(adviceKey('only-node-restore', config), { cluster: clusterCommand() });

export function explainMissingData(config: ClusterConfig, node: string): string {
  return hasOneNode(config)
    ? t('only-node-data-missing', { node, advice: adviseRestore(config) })
    : t('cluster-data-missing', { node, command: `${clusterCommand()} replace ${node}` });
}
