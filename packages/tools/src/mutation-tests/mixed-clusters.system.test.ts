import { expect, test } from 'vitest';
import { runMixedClusters } from './mixed-clusters.ts';

test('clusters whose nodes run different correct solutions of stages 03 to 05 work', async () => {
  expect((await runMixedClusters(20)).filter((run) => run.broken !== undefined)).toEqual([]);
});
