/** Finds the nodes that refuse their data folders, because another protocol has written them. */
import { t } from '@weekend/messages/t';
import { otherDataAdvice, removeAdvice } from '@weekend/process/start-error';
import { can } from '../config/abilities.ts';
import { adviseDeletion, adviseOnLostData } from '../lost-data.ts';
import type { RunningCluster } from '../running-cluster.ts';
import type { Observations } from './cluster-status.ts';
import { readCrashReason } from './crash.ts';
import type { Problem } from './problem.ts';

/** Also reads the logs of running nodes that do not respond, because Compose restarts a node of the store after each refusal. */
export async function findOtherData(cluster: RunningCluster, now: Observations): Promise<Problem | undefined> {
  const silent = now.filter(({ view }) => !view).map(({ id }) => id);
  const reasons = await Promise.all(silent.map((id) => readCrashReason(cluster, id)));
  const reason = reasons.find((each) => each?.includes(otherDataAdvice));
  if (!reason) return undefined;

  const { config } = cluster;
  const nodes = silent.filter((_, i) => reasons[i]?.includes(otherDataAdvice));
  // A store can get a new node that finds an old volume. The advice must not delete the data of that store, running or stopped.
  const isStore = can(config.lineup).members;
  const hasRunningStore = isStore && now.some(({ view }) => view?.cluster != null && !view.summary);
  if (isStore && !hasRunningStore && nodes.length < silent.length) return undefined;
  const advice = hasRunningStore ? adviseOnLostData(config, String(nodes[0])) : adviseDeletion(config);
  const values = { nodes: nodes.join(', '), reason: removeAdvice(reason), advice };
  return { kind: 'other-data', message: t('diagnosis-other-data', values) };
}
