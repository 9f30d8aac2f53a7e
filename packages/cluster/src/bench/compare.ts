/**
 * Measures the same workloads on our cluster and on etcd. The two clusters take turns, so that they do not compete for the
 * processor.
 */
import { join } from 'node:path';
import { formatNodeCount } from '@weekend/messages/node-count';
import { t } from '@weekend/messages/t';
import type { Lineup } from '@weekend/workshop/lineup';
import { startEtcd } from './etcd.ts';
import { type FailOvers, type Measured, measureFailOvers, measureLoads } from './measure.ts';
import { startRaftWeekend } from './raft-weekend-store.ts';
import type { Store } from './store.ts';

export interface Comparison {
  nodes: number;
  ours: Results;
  etcd?: Results;
}

export interface Results {
  loads: Measured[];
  failOvers?: FailOvers;
}

export interface CompareOptions {
  lineup: Lineup;
  /** The duration of each measurement, in milliseconds. */
  measured: number;
  /** How many times the leader is killed. */
  failOvers: number;
  withEtcd: boolean;
  /** The folder for the data of etcd or Consul. It is on the same disk as our cluster's data. */
  home: string;
  signal: AbortSignal;
  printLine(line: string): void;
}

export async function compare(nodes: number, options: CompareOptions): Promise<Comparison> {
  const { measured, signal, withEtcd } = options;
  const report = (line: string) => {
    signal.throwIfAborted();
    options.printLine(t('bench-of', { nodes: formatNodeCount(nodes), line }));
  };
  // A cluster of fewer than three nodes cannot elect a new leader after a failure.
  const times = nodes < 3 ? 0 : options.failOvers;
  const failOvers = (store: Store) => measureFailOvers(store, times, report);
  const dataFolder = join(options.home, 'etcd');

  return withStore(startRaftWeekend(nodes, options.lineup), async (ours) => {
    // The workloads run with etcd's default timeouts, which are longer than ours, so that no election interrupts them. The
    // fail-over test uses the same timeouts as our cluster.
    const [loads = [], etcdLoads] = withEtcd
      ? await withStore(startEtcd(dataFolder, nodes, 'own'), (etcd) => measureLoads([ours, etcd], measured, report))
      : await measureLoads([ours], measured, report);
    const comparison: Comparison = { nodes, ours: { loads } };
    if (etcdLoads) comparison.etcd = { loads: etcdLoads };
    if (times === 0) return comparison;
    comparison.ours.failOvers = await failOvers(ours);
    if (comparison.etcd) comparison.etcd.failOvers = await withStore(startEtcd(dataFolder, nodes, 'equal'), failOvers);
    return comparison;
  });
}

export async function withStore<S extends Pick<Store, 'down'>, T>(
  starting: Promise<S>,
  task: (store: S) => Promise<T>,
): Promise<T> {
  const store = await starting;
  try {
    return await task(store);
  } finally {
    await store.down();
  }
}
