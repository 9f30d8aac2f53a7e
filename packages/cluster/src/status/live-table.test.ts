import { expect, onTestFinished, test, vi } from 'vitest';
import type { RunningCluster } from '../running-cluster.ts';
import { showLiveTable } from './live-table.ts';

/** Shows one round of the table for a stopped cluster that has no folder. */
function showOnce(more: object): Promise<void> {
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  onTestFinished(() => write.mockRestore());
  const stop = new AbortController();
  const cluster = {
    config: { name: 'deleted-by-a-test', runtime: 'process', nodes: [{ id: 'n1', http: 0, raft: 0 }], lineup: {} },
    async lives() {
      stop.abort();
      return { n1: 'stopped' };
    },
    groups: async () => [],
    listChangedFiles: async () => [],
    async *readLog() {},
    ...more,
  };
  return showLiveTable(cluster as unknown as RunningCluster, '', stop.signal);
}

test('the table ends when another command has deleted the cluster', () =>
  expect(showOnce({})).rejects.toThrow('has deleted this cluster and its data'));

test('the table of Compose claims nothing about volumes, and continues for stopped containers', async () => {
  await expect(showOnce({ isReplaced: async () => true })).rejects.toThrow('has removed the containers');
  await expect(showOnce({ isReplaced: async () => false })).resolves.toBeUndefined();
});
