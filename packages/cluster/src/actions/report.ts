/** Runs `weekend cluster status`: shows the state of each node, once or until Ctrl-C. */

import { t } from '@weekend/messages/t';
import { type ExitCode, exitCodes } from '@weekend/workshop/exit-codes';
import { interruptible } from '@weekend/workshop/terminal/interrupts';
import { print, printJson } from '@weekend/workshop/terminal/output';
import { findAgreedLeader, readStatuses } from '../cluster-status.ts';
import { formatCrashes } from '../crash.ts';
import { showLiveTable } from '../live-table.ts';
import { openDefaultCluster } from '../open-cluster.ts';
import { clusterDocument, table } from '../table.ts';

/** Returns exit code 0 if all running nodes name the same leader. */
export async function report({ json, follow }: { json?: boolean; follow?: boolean }): Promise<ExitCode> {
  const cluster = await openDefaultCluster(t('do-show-cluster'));
  if (follow && process.stdout.isTTY && !json)
    await interruptible('', (signal) => showLiveTable(cluster, t('cluster-table-only'), signal));
  const observations = await readStatuses(cluster);
  if (json) printJson(clusterDocument(cluster, observations));
  else if (!follow) print(table(observations).join('\n'));
  if (!json) for (const crash of await formatCrashes(cluster)) print(crash);
  return findAgreedLeader(observations) ? exitCodes.passed : exitCodes.failed;
}
