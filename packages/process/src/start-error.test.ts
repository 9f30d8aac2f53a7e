import { expect, test } from 'vitest';
import { adviseNewCluster, lostDataAdvice, removeAdvice } from './start-error.ts';
import { LostDiskError } from './storage/disk-history.ts';

test.for([
  [new LostDiskError('n1', 'n2').message, 'n2 has seen a later state.'],
  [`Cannot use the data folder a.b: it is damaged. ${lostDataAdvice}`, 'a.b: it is damaged.'],
] as const)('a node of --protocol does not advise `cluster replace`: %s', ([message, cause]) => {
  const advised = adviseNewCluster(message);
  expect(advised).toContain(`${cause} This protocol cannot replace a node.`);
  expect(removeAdvice(advised).endsWith(cause)).toBe(true);
});
