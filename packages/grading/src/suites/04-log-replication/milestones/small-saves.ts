/** Tests that the cost of a save does not grow with the log. Optional, because saving the whole log is slow but safe. */

import type { Replication } from '@weekend/raft';
import type { MilestoneTest } from '../../../suite.ts';
import { names } from '../../raft/messages.ts';
import { check } from '../check.ts';
import { part } from '../follower-tables.ts';
import { createRequest } from '../recording-client.ts';
import { type ReplicationScenario, runReplicationScenarios, type TestNodes } from '../test-nodes.ts';

export const smallSaves: MilestoneTest<Replication> = (stage) =>
  runReplicationScenarios(stage, ['onElected', 'onCommand', 'onAppendEntries'], [asLeader, asFollower]);

const length = 15;
const log = Array<number>(length + 1).fill(1);
const start = { term: 1, log: log.slice(0, length) };

const asLeader: ReplicationScenario = (testNodes) => {
  testNodes.leader(names(2), start).hears('c1', createRequest('a'));
  checkSaves(testNodes);
};

const asFollower: ReplicationScenario = (testNodes) => {
  testNodes.follower(names(2), start).hears('n2', part(log, { term: 1, prev: length }));
  checkSaves(testNodes);
};

function checkSaves({ scenario }: TestNodes): void {
  for (const event of scenario.trace) {
    const change = (event.kind === 'save' && event.changes.log) || [];
    const saved = ('from' in change ? change.items : change).length;
    check(saved < length, 'whole-log-saved', { node: 'n1', saved });
  }
}
