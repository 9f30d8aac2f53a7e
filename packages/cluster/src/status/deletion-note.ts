/** Warns that the workbench deletes a cluster that its page has started. */
import { t } from '@weekend/messages/t';
import { clusterCommand } from '../cluster-command.ts';
import { type ClusterConfig, isAbandoned } from '../config/cluster-config.ts';

/** Adds the warning to a message which says that the data is kept. A new cluster does not help after a crash, so it is then not advised. */
export function appendDeletionNote(
  message: string,
  config: ClusterConfig,
  after: 'command' | 'crash' = 'command',
): string {
  // The owner of a sealed cluster is `up --sealed`, until it has printed the shares.
  if (config.owner === undefined || config.seal) return message;
  const cluster = clusterCommand();
  if (isAbandoned(config)) return `${message}\n${t('cluster-workbench-ended', { cluster })}`;
  const advice = after === 'crash' ? [] : [t('cluster-that-stays', { cluster })];
  return [message, t('cluster-ends-with-workbench'), ...advice].join('\n');
}
