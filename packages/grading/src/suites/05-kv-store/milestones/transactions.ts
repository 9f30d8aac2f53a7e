/** Tests that `apply` executes every write of a transaction. Optional, because only the cluster's API has transactions. */
import type { KeyValue } from '@weekend/raft';
import type { MilestoneTest } from '../../../suite.ts';
import { check } from '../check.ts';
import { type FollowerScenario, runFollowerScenarios } from '../follower.ts';
import { forWrites } from '../node.ts';

export const transactions: MilestoneTest<KeyValue> = (stage) => runFollowerScenarios(stage, forWrites, [twoWrites]);

/** The writes of a transaction have the same index and the same id, but they are not copies. */
const twoWrites: FollowerScenario = (n1) => {
  const index = n1.appliesTransaction(['x', 'y'], 'a');
  for (const key of ['x', 'y']) check(n1.gets(key).pairs[0]?.value === 'a', 'transaction-write-lost', { index, key });
};
