/** `weekend cluster up N --restore FILE`: starts a new cluster, with a new key, from a backup. */
import { t } from '@weekend/messages/t';
import { UserError } from '@weekend/workshop/errors';
import { readBackupFile } from '../backup/backup-file.ts';
import { type ClusterConfig, clusterFolder } from '../config/cluster-config.ts';
import { hasClients } from '../config/cluster-lineup.ts';

/** Fills the data folders. Call it after the configuration is saved, and before the nodes start. */
export async function restore(
  file: string,
  config: ClusterConfig,
  report: (line: string) => void,
  voters: readonly string[] = config.nodes.map(({ id }) => id),
): Promise<void> {
  const attempt = t('do-start-cluster');
  const backup = await readBackupFile(file, attempt);
  if (!hasClients(config.lineup) || !config.lineup.snapshots)
    throw new UserError(t('backup-needs-stages', { attempt }));
  // Loads LevelDB and Raft, which the other commands do not need.
  const { writeDataFolders } = await import('../backup/data-folders.ts');
  await writeDataFolders(config, backup, voters, clusterFolder(config.name)).catch((error: Error) => {
    throw new UserError(t('backup-failed', { attempt, reason: error.message }));
  });
  report(t('backup-restored', { count: backup.pairs.length }));
}
