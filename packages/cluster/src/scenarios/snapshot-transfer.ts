/** A follower is down until the others have compacted the entries that it needs. Then it receives a snapshot of several parts. */
import { type PlainKey, t } from '@weekend/messages/t';
import type { NodeConfig } from '../config/cluster-config.ts';
import { readCommitIndex, restartBehindSnapshot, snapshotThreshold } from './restart-behind-snapshot.ts';
import {
  type Scenario,
  type ScenarioContext,
  ScenarioFailed,
  timeout,
  waitFor,
  waitForEqualLogs,
  waitForWorkingCluster,
} from './scenario-context.ts';

/** Three of these values fill one part of a snapshot, so the last key is in the second part. */
const largeKeys = ['large/a', 'large/b', 'large/c', 'large/d'];
const largeValue = 'x'.repeat(350_000);

export const snapshotTransfer: Scenario = {
  name: 'snapshot-transfer',
  summary: 'scenario-snapshot-transfer',
  snapshotThreshold,

  async play(context) {
    const { cluster, printLine } = context;
    const { leader } = await waitForWorkingCluster(context);
    const [follower, other] = cluster.config.nodes.filter(({ id }) => id !== leader) as [NodeConfig, NodeConfig];
    const node = follower.id;
    printLine(t('scenario-event-kill', { node }));
    await cluster.kill(node);
    await putLargeValues(context, other, node, largeKeys);
    const missed = await readCommitIndex(context, node);
    // A leader that tries to send its snapshot takes the next one only after as many bytes of new entries.
    // These entries repeat one key, so that the other keys are only in the snapshot.
    await putLargeValues(context, other, node, Array(largeKeys.length).fill(largeKeys[0]));
    const { index, parts } = await restartBehindSnapshot(context, node, missed);
    await readLargeValues(context, follower, 'snapshot-not-installed');
    // With more writes, the node would receive another snapshot after its restart, which would hide a mistake.
    await context.clients?.stop();
    await waitForEqualLogs(context);
    printLine(t('scenario-event-kill', { node }));
    await cluster.kill(node);
    printLine(t('scenario-event-start', { nodes: node }));
    await cluster.start(node);
    await readLargeValues(context, follower, 'snapshot-not-restored');
    return { verdict: t('snapshot-transferred', { node, parts }), facts: { node, snapshotIndex: index, parts } };
  },
};

async function putLargeValues(
  context: ScenarioContext,
  to: NodeConfig,
  stopped: string,
  keys: readonly string[],
): Promise<void> {
  for (const key of keys)
    await waitFor(context, [stopped], t('snapshot-value-not-stored', { key }), () =>
      request(to.http, `/v1/kv/${key}`, { method: 'PUT', body: largeValue }),
    );
}

async function readLargeValues(context: ScenarioContext, from: NodeConfig, advice: PlainKey): Promise<void> {
  for (const key of largeKeys) await checkOwnValue(context, from, { key, value: largeValue }, advice);
  context.printLine(t('snapshot-values-found', { node: from.id, count: largeKeys.length }));
}

/** Fails the scenario unless the node's own store has this pair. */
export async function checkOwnValue(
  context: ScenarioContext,
  node: NodeConfig,
  { key, value }: Record<'key' | 'value', string>,
  advice: PlainKey,
): Promise<void> {
  const failure = t('snapshot-value-missing', { node: node.id, key, advice: t(advice) });
  const { body } = await waitFor(context, [], failure, () => readOwnValue(node.http, key));
  if (body !== value) throw new ScenarioFailed(failure);
}

/** Reads the node's own copy. Returns false until the node is ready, because it would forward the read to the leader. */
export async function readOwnValue(port: number, key: string): Promise<{ body: string } | false> {
  return (await request(port, '/readyz')) && request(port, `/v1/kv/${key}?raw&stale`);
}

/** Returns false if the node cannot serve the request now. */
async function request(port: number, path: string, init: RequestInit = {}): Promise<{ body: string } | false> {
  try {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, {
      ...init,
      signal: AbortSignal.timeout(timeout),
    });
    const body = await response.text();
    return (response.ok || response.status === 404) && { body };
  } catch {
    return false;
  }
}
