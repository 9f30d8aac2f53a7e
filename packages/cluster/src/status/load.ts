/** Describes a computer that is too busy for the timeouts of Raft. */
import { t } from '@weekend/messages/t';
import { maxTimeoutFactor } from '@weekend/process/flags';
import type { AdvisedMessage } from '@weekend/system/errors';
import { adviceKey } from '../attach/advice.ts';
import type { RunningCluster } from '../running-cluster.ts';
import type { NodeObservation } from './cluster-status.ts';
import { listCrashReasons } from './crash.ts';

/** Single delays are normal, for example while the nodes start. */
const minDelaysPerNode = 3;

/** Returns a message if the nodes have often waited for the computer, since their start or since the observations `before`. */
export function describeLoad(
  now: readonly NodeObservation[],
  timeoutFactor = 1,
  before: readonly NodeObservation[] = [],
): AdvisedMessage | undefined {
  const count = countDelays(now) - countDelays(before);
  if (count < Math.max(1, now.filter(({ view }) => view).length) * minDelaysPerNode) return undefined;
  const factor = Math.min(5 * timeoutFactor, maxTimeoutFactor);
  return {
    message: t('diagnosis-overloaded', { count }),
    flagAdvice: t(adviceKey('raise-timeouts', now[0]), { factor }),
  };
}

/** Returns the failure, followed by the load if the computer was busy. The failure is first, because the load may not be its cause. */
export async function appendLoad(
  failure: string,
  cluster: RunningCluster,
  now: readonly NodeObservation[],
): Promise<AdvisedMessage> {
  const load = describeLoad(now, cluster.config.timeoutFactor);
  if (!load || (await listCrashReasons(cluster, now)).length > 0) return { message: failure };
  return { ...load, message: `${failure} ${load.message}` };
}

/** Returns how often these nodes have waited more than 100 ms for a processor or a disk. */
const countDelays = (nodes: readonly NodeObservation[]): number =>
  nodes.reduce((sum, { view }) => sum + (view?.delays ?? 0), 0);
