/** §5.3, Figure 2 "AppendEntries RPC", arguments: tests the messages of a leader to followers with the same log. */

import { heartbeatInterval, type Replication } from '@weekend/raft';
import { alsoWithNames } from '../../../scenario.ts';
import type { MilestoneTest } from '../../../suite.ts';
import { names, three } from '../../raft/messages.ts';
import { withClients } from '../../raft/test-nodes.ts';
import { check } from '../check.ts';
import { fillLog } from '../fill-log.ts';
import { type LeaderChecker, leaderWithRule } from '../leader-checker.ts';
import { type ReplicationScenario, runReplicationScenarios, withoutHandlerChecks } from '../test-nodes.ts';

export const sendsWhatIsMissing: MilestoneTest<Replication> = (stage) =>
  runReplicationScenarios(
    stage,
    ['onElected', 'onCommand', 'sendEntries'],
    [
      ...[[], [1], [1, 1, 3]].map(everybodyHearsOfIt),
      ...[[], [1], [1, 1, 3]].map((terms) => reachAll(three, terms)),
      reachAll(three, [1, 3], ['a', 'b', 'c']),
      answersHoldUpNoHeartbeat,
      withoutHandlerChecks(neverFallsSilent),
      ...[10, 200, 600].map(largeAndSmall),
      withoutHandlerChecks(manyEntries),
      ...alsoWithNames(['0', '10', '2', '1'], (nodes) => reachAll(nodes, [1, 3])),
      twoNodesTogether,
      withClients(reachAll(three, [1, 3])),
      withClients(everybodyHearsOfIt([1, 3]), 'left'),
    ],
  );

const among = leaderWithRule('messages');

/** The first messages after an election contain no entries, but their other fields must be correct. */
const everybodyHearsOfIt =
  (terms: readonly number[]): ReplicationScenario =>
  (testNodes) => {
    const leader = among(testNodes, names(4), terms);
    for (const peer of leader.node.peers) hearsSomething(leader, peer, 'elected');
    leader.talk();
    leader.heartbeat();
    for (const peer of leader.node.peers) hearsSomething(leader, peer, 'heartbeat');
  };

/** All followers get these commands. The leader may send a single entry at a time. */
const reachAll =
  (nodes: readonly string[], terms: readonly number[], values = ['a']): ReplicationScenario =>
  (testNodes) => {
    const leader = among(testNodes, nodes, terms);
    leader.talk();
    for (const value of values) leader.asks(value);
    leader.bringsUpToDate();
  };

/**
 * §5.2: a follower without heartbeats starts an election. A follower that replies all the time must not delay the
 * heartbeats of others.
 */
const answersHoldUpNoHeartbeat: ReplicationScenario = (testNodes) => {
  const leader = among(testNodes, three, [1, 3]);
  const { node } = leader;
  leader.talk();
  leader.round();
  let beats = 0;
  for (let answers = 0; answers < 100; answers++) {
    node.now += heartbeatInterval / 10;
    leader.acknowledges('n2', 2);
    while ((node.timers.get('heartbeat') ?? Number.POSITIVE_INFINITY) <= node.now && beats < 100) {
      leader.heartbeat();
      beats += 1;
    }
  }
  check(beats >= 5, 'heartbeats-delayed', { node: node.me, heartbeats: beats });
};

/** §5.2: the heartbeats continue, even if there is no command for a long time. */
const neverFallsSilent: ReplicationScenario = (cast) => {
  const leader = among(cast, names(2), [1, 3], { committed: 1 });
  leader.rounds(150);
  leader.heartbeat();
  hearsSomething(leader, 'n2', 'heartbeat');
  // A restarted follower must learn again what it knew. Before step 5, a correct leader may have announced nothing.
  leader.announces(Math.min(leader.peer('n2').commitIndex, leader.node.state.commitIndex), { despite: 'restart' });
  // The heartbeats also continue after a commit, and while the follower does not reply.
  leader.asks('a');
  leader.rounds(20);
  leader.rounds(300, []);
};

/** Entries arrive in order, even if one of them is very large. */
const largeAndSmall = (kilobytes: number) =>
  reachAll(names(2), [1], ['small', 'large'.repeat(200 * kilobytes), 'small']);

/** Tests a follower that misses more entries than in any other scenario. */
const manyEntries: ReplicationScenario = (testNodes) => {
  const leader = among(testNodes, names(2), [1]);
  leader.talk();
  fillLog(leader, 250);
  leader.bringsUpToDate();
};

/** The leaders of two clusters run in one process. They must not share what they know about their followers. */
const twoNodesTogether: ReplicationScenario = (testNodes) => {
  const one = among(testNodes, ['n1', 'n2', 'n3'], [1, 1, 1]);
  const other = among(testNodes, ['n3', 'n1', 'n2'], []);
  for (const leader of [one, other]) leader.talk();
  one.asks('a');
  other.asks('b');
  for (const leader of [one, other]) leader.bringsUpToDate();
};

function hearsSomething({ node, letters }: LeaderChecker, peer: string, event: 'elected' | 'heartbeat'): void {
  const hasSent = letters.some(({ to }) => to === peer);
  check(hasSent, 'no-append-entries', { node: node.me, to: peer, event });
}
