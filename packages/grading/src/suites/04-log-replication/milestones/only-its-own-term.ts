/**
 * §5.4.2, Figure 8: tests that a leader does not commit an entry of an older term only because a majority stores it.
 */

import type { Replication } from '@weekend/raft';
import type { MilestoneTest } from '../../../suite.ts';
import { names } from '../../raft/messages.ts';
import { check, failure } from '../check.ts';
import * as everyOrder from '../every-order.ts';
import { type LeaderChecker, leaderWithRule } from '../leader-checker.ts';
import {
  handlersOf,
  type ReplicationScenario,
  runReplicationScenarios,
  withoutHandlerChecks,
  withSleep,
} from '../test-nodes.ts';

export const onlyItsOwnTerm: MilestoneTest<Replication> = (stage) =>
  runReplicationScenarios(stage, handlersOf.both, [
    figure8,
    ...[3, 4, 5].map(bareMajorityHoldsIt),
    withoutHandlerChecks(manyOlderEntries),
    ofAnOlderLeadershipOfItsOwn,
    alone,
    withSleep(bareMajorityHoldsIt(3)),
  ]) ?? everyOrder.figure8(stage);

const among = leaderWithRule('commit');

/**
 * Figure 8 (c): S1 leads term 4. Entry 2, which is of term 2, reaches S3, so that three of five nodes store it. S3
 * accepts only one entry of each message, so that it stores nothing after entry 2, whatever else S1 has sent.
 */
const figure8: ReplicationScenario = (testNodes) => {
  const logs = [[1, 2], [1], [1], [1, 3]];
  const leader = among(testNodes, ['s1', 's2', 's3', 's4', 's5'], [1, 2], { logs });
  const peer3 = leader.peer('s3');
  peer3.behaviour = { most: 1 };
  comesToHold(leader, 's3', 2);
  // Checks that the messages had the right terms. Otherwise, the checks of `commitIndex` by `LeaderChecker` prove nothing.
  const stored = peer3.log[1]?.term ?? 0;
  check(stored === 2, 'entry-with-new-term', { node: 's1', index: 2, term: 2, found: stored });
  // Figure 8 (e): as soon as a majority stores an entry of the leader's own term, all earlier entries are committed.
  peer3.behaviour = {};
  commitsWithCommand(leader, 3 * leader.node.state.log.length + 13, ['s2', 's3']);
};

/**
 * A bare majority stores an entry of term 2, and n1 leads term 4. The other nodes have an entry of term 3, so each of
 * them can still win an election. Only an entry of term 4 on a majority prevents this.
 */
export const bareMajorityHoldsIt =
  (size: number): ReplicationScenario =>
  (testNodes) => {
    const holders = Math.floor(size / 2);
    const logs = names(size - 1).map((_, i) => (i < holders ? [1, 2] : [1, 3]));
    const leader = among(testNodes, names(size), [1, 2], { logs });
    const { node } = leader;
    for (const peer of node.peers.slice(0, holders)) leader.acknowledges(peer, 2);
    for (let heartbeat = 0; heartbeat < 3; heartbeat++) leader.heartbeat();
    leader.letters = [];
    commitsWithCommand(leader, node.state.log.length + 11);
  };

/** After a restart, a leader does not know yet that more than a thousand entries are committed. Its first own entry commits them. */
const manyOlderEntries: ReplicationScenario = (testNodes) => {
  const leader = among(
    testNodes,
    names(2),
    Array.from({ length: 1_050 }, (_, i) => (i < 500 ? 1 : 2)),
  );
  const index = leader.asks('a');
  leader.round();
  // A leader may start at entry 1, and send one entry per message. n2 then confirms all its committed entries, as etcd does.
  if (leader.lastSent.has('n2') && leader.peer('n2').log.length === 1_050) leader.acknowledges('n2', 1_050);
  for (let round = 1; round < 10 && leader.node.state.commitIndex < index; round++) leader.round();
  commitsAll(leader, index);
};

/**
 * The leader has written the entry of term 2 itself. Now it leads a later term, and only entries of that term count.
 */
const ofAnOlderLeadershipOfItsOwn: ReplicationScenario = (testNodes) => {
  const leader = among(testNodes, ['n1', 'n2', 'n3'], [1, 2]);
  leader.rounds(20);
  commitsWithCommand(leader, 10);
};

/** The rule also applies to a cluster of one node: its next command commits all earlier entries. */
const alone: ReplicationScenario = (testNodes) => commitsWithCommand(among(testNodes, ['n1'], [1, 2]), 2);

/** Delivers messages one by one until the peer stores the log up to `index`. */
function comesToHold(leader: LeaderChecker, name: string, index: number): void {
  const peer = leader.peer(name);
  const rounds = leader.node.state.log.length + 10;
  for (let round = 0; round < rounds && peer.log.length < index; round++) {
    for (const to of ['s2', name])
      for (const message of leader.taken(to)) {
        if (peer.log.length < index) leader.reply(to, leader.peer(to).answer(message));
      }
    if (peer.log.length < index) leader.heartbeat();
  }
  const values = { node: leader.node.me, follower: name, index, heartbeats: rounds };
  check(peer.log.length >= index, 'entry-never-sent', values);
  leader.letters = [];
  leader.heartbeat();
  leader.letters = [];
}

function commitsWithCommand(leader: LeaderChecker, rounds: number, within?: readonly string[]): void {
  const index = leader.asks('a');
  leader.rounds(rounds, within);
  commitsAll(leader, index);
}

function commitsAll({ node, lastSuccess = node.lastEvent }: LeaderChecker, index: number): void {
  const { commitIndex: commit } = node.state;
  if (commit < index) throw failure('older-entries-not-committed', { node: node.me, index, commit }).at(lastSuccess);
}
