/** The texts about the problems of a running cluster, lost disks and backups. */

export const recoveryWords = {
  'table-lost-disk': 'lost data',
  'diagnosis-lost-disk':
    '{node} has lost data: its folder was emptied or is an old copy. Run "{cluster} replace {node}".',
  'diagnosis-crashed': '{node} has stopped with an error: {reason}',
  'diagnosis-no-answer': '{node} is running but does not respond. See "{cluster} logs {node}".',
  'diagnosis-stalled-disk': '{node} is stuck: a write to its disk has not finished for {seconds} s.',
  'diagnosis-no-majority':
    'Nothing commits: {working} of {count} voters work, and {needed} are needed. Not working: {nodes}.',
  'diagnosis-no-leader': 'Nothing commits: the cluster has no leader. See "{cluster} logs".',
  'diagnosis-no-commits':
    'Nothing commits: the leader {node} has entries up to {last}, but its commit index stays at {index}.',
  'diagnosis-disconnected': '{node} is stuck: the connection between it and the leader {leader} does not work.',
  'diagnosis-invalid-messages': '{node} refuses messages as invalid. See "{cluster} logs {node}".',
  'diagnosis-needs-snapshot':
    '{node} is behind: it waits for the snapshot of {leader}. If this does not end, see "{cluster} logs {leader}".',
  'diagnosis-behind':
    '{node} is stuck at entry {index}, although it is connected and {leader} has committed entry {last}. If its folder is an old copy, run "{cluster} replace {node}". Otherwise, check the log replication.',
  'cluster-change-refused': 'Cannot {attempt}: the leader replied "{reason}"',
  'cluster-change-stuck':
    'Cannot {attempt}: {node} has stopped or cannot use its data. See "{cluster} logs {node}", then run "{cluster} replace {node}".',
  'cluster-change-no-leader':
    'Cannot {attempt}: the cluster has no leader. Start or unseal a majority of its nodes. If their data is lost, use "{cluster} backup FILE --from-folder NODE". Nothing was changed.',
  'cluster-joins-sealed':
    '{node} started empty and is sealed. It receives all data and votes after "{cluster} unseal {node}".',
  'cluster-volume': 'the Docker volume {volume}',
  'help-cluster-backup': 'Saves all keys and values in a file',
  'arg-backup-file': 'The file to write',
  'opt-from-folder': 'Read the data folder of this stopped node. Use it if the cluster has lost its majority',
  'opt-restore': 'Start with the keys and values of this backup',
  'do-backup': 'save a backup',
  'backup-saved':
    'Saved {file} (keys: {count}, log index: {index}). To start a new cluster from it: {cluster} up 3 --restore {file}',
  'backup-from-folder':
    'This backup contains the whole log of {node}. Acknowledged writes that {node} did not receive are missing, and writes that were never acknowledged can be included.',
  'backup-interrupted': 'Interrupted. No backup was saved.',
  'backup-failed': 'Cannot {attempt}: {reason}',
  'backup-no-leader':
    'Cannot {attempt}: no leader with a majority responds. Start or unseal the other nodes. If their data is lost, stop a remaining node and add --from-folder NODE.',
  'backup-old-leader':
    'Cannot {attempt}: {node} runs an earlier release. Restart the nodes one after another, or use --from-folder.',
  'backup-node-runs': 'Cannot {attempt}: {node} is still running. Stop it with "{cluster} kill {node}".',
  'backup-no-data': 'Cannot {attempt}: {node} has no data. Choose another node.',
  'backup-needs-stages':
    'Cannot {attempt}: the nodes need a key-value store and snapshots. Start the cluster with `--lineup log-replication=reference,kv-store=reference`.',
  'backup-file-exists': 'Cannot {attempt}: {file} exists and is not a backup. Choose another name.',
  'backup-file-unusable': 'Cannot {attempt}: {file} cannot be used ({reason}).',
  'backup-file-foreign': 'Cannot {attempt}: {file} is not a backup. Use a file that "cluster backup" has written.',
  'backup-file-newer':
    'Cannot {attempt}: {file} has version {found}, and this release reads version {version}. Use the release that wrote it.',
  'backup-file-damaged': 'Cannot {attempt}: {file} is damaged or incomplete. Use another backup.',
  'backup-restored':
    'Restored the backup (keys: {count}). All sessions have ended, and clients must restart their watches.',
} as const;
