/** Lists all scenarios. */
import { leaderDown } from './leader-down.ts';
import { majorityDown } from './majority-down.ts';
import { partition } from './partition.ts';
import { rollingReplacement } from './rolling-replacement.ts';
import { rollingRestart } from './rolling-restart.ts';
import type { Scenario } from './scenario-context.ts';
import { snapshotTransfer } from './snapshot-transfer.ts';
import { steady } from './steady.ts';

/** The scenarios that need no other program. */
export const scenarios: readonly Scenario[] = [
  steady,
  leaderDown,
  majorityDown,
  partition,
  rollingRestart,
  snapshotTransfer,
  rollingReplacement,
];

export const vaultSummary: Pick<Scenario, 'name' | 'summary'> = { name: 'vault', summary: 'scenario-vault' };
