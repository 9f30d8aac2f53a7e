/**
 * §5.3, Figure 2 "Leaders": tests that an entry is committed as soon as a majority of the cluster is known to store it.
 */

import type { Index, Replication } from '@weekend/raft';
import { longSleep } from '../../../long-sleep.ts';
import { alsoWithNames, type RandomScenario, withOddInput } from '../../../scenario.ts';
import type { MilestoneTest, RandomOptions } from '../../../suite.ts';
import { heartbeatRefused, names, three } from '../../raft/messages.ts';
import { randomScenarios } from '../../raft/random-runs.ts';
import { setPeers } from '../../raft/test-nodes.ts';
import { CorrectFollower } from '../correct-followers.ts';
import { logOf } from '../entries.ts';
import { leaderAfterRestart } from '../fill-log.ts';
import { part } from '../follower-tables.ts';
import { LeaderChecker, leaderWithRule } from '../leader-checker.ts';
import { leaderHistories } from '../leader-history.ts';
import { runMemberChanges } from '../member-changes.ts';
import {
  handlersOf,
  makeLeader,
  type ReplicationScenario,
  runReplicationScenarios,
  type TestNodes,
  withoutHandlerChecks,
  withSleep,
} from '../test-nodes.ts';
import { bareMajorityHoldsIt } from './only-its-own-term.ts';

export const commitsByMajority: MilestoneTest<Replication> = (stage, randomOptions) =>
  runReplicationScenarios(stage, handlersOf.both, [
    // Three nodes come first, because only then can the others elect a leader without the entry.
    ...[3, 2].flatMap(neitherMoreNorLess),
    ...neitherMoreNorLess(1).map((each) => withOddInput('size', each)),
    ...sizes.slice(3).flatMap(neitherMoreNorLess).map(withoutHandlerChecks),
    everybodyLearnsOfIt(3),
    withoutHandlerChecks(everybodyLearnsOfIt(9)),
    onlyWhatWasAcknowledged,
    belowTheLastReply,
    ...alsoWithNames(['2', '1', '10', '0', '3'], withHalfOfThePeers),
    neverBack,
    // The next scenarios find this mistake too, but with a longer example.
    bareMajorityHoldsIt(3),
    ownEntryOfAnOlderTerm,
    answersOfAnOlderTerm,
    everyLeadershipAnew,
    whatIsOverwrittenCountsNoMore,
    nobodyAnswers,
    ...[3, 4, 5].map(noOpNeedsMajority),
    withoutHandlerChecks(afterManyHeartbeats),
    keepsWhatIsCommitted,
    withOddInput('peers', afterTheClusterHasGrown, names(5).slice(1)),
    ...[onlyWhatWasAcknowledged, nobodyAnswers].map(withSleep),
    ...randomReplies(randomOptions),
    ...leaderHistories(randomOptions, 'commit'),
    ...[majorityFallsSilent, withOddInput('restart', afterARestart)].map(withoutHandlerChecks),
  ]) ?? runMemberChanges(stage, 'commit');

const leaderOf = leaderWithRule('commit');
const among = (testNodes: TestNodes, nodes: readonly string[]) => leaderOf(testNodes, nodes, [1, 1, 3]);

/** A read waits for its no-op, so a no-op needs a majority like any other entry. */
const noOpNeedsMajority =
  (size: number): ReplicationScenario =>
  (testNodes) => {
    const leader = among(testNodes, names(size));
    leader.asks('a');
    leader.rounds(3);
    leader.asks();
    leader.rounds(2, leader.node.peers.slice(0, Math.floor(size / 2) - 1));
  };

/** A follower that has stopped replying still counts for the size of the cluster, however long it is silent. */
const majorityFallsSilent: ReplicationScenario = (testNodes) => {
  const leader = among(testNodes, names(5));
  leader.asks('a');
  leader.rounds(3);
  leader.rounds(100, ['n2', 'n3']);
  leader.node.now += longSleep;
  leader.asks('b');
  leader.rounds(3, ['n2']);
  for (const value of ['c', 'd']) {
    leader.node.now += longSleep;
    leader.asks(value);
    leader.round([]);
  }
};

/** The first entry of the new term commits thousands of older ones. */
const afterARestart: ReplicationScenario = (testNodes) => {
  const leader = leaderAfterRestart(testNodes, 'commit');
  const index = leader.asks('a');
  for (let beat = 0; beat < 4; beat++) {
    leader.heartbeat();
    for (const message of leader.taken('n2')) leader.reply('n2', leader.peer('n2').answer(message));
  }
  // A leader that sends its whole log again does not have to finish here.
  if (leader.holders(index).length < 2) return;
  leader.rounds(2, []);
  leader.hasCommitted(index);
};

const afterTheClusterHasGrown: ReplicationScenario = (testNodes) => {
  const before = among(testNodes, three);
  before.asks('a');
  before.rounds(3);
  const { node } = before;
  node.hears('n2', heartbeatRefused(node.state.currentTerm + 1));
  setPeers(node, names(5).slice(1));
  const followers = node.peers.map((peer) => new CorrectFollower(peer, [...node.state.log]));
  const { commitIndex } = node.state;
  makeLeader(node);
  const leader = new LeaderChecker(node, followers, 'commit', commitIndex);
  const index = leader.asks('b');
  leader.bringsUpToDate(['n4']);
  leader.bringsUpToDate(['n4', 'n5']);
  leader.rounds(3, ['n4', 'n5']);
  leader.hasCommitted(index);
};

/** Clusters of 1, 2 and 4 nodes reveal the most common mistakes. */
const sizes = [1, 2, 3, 4, 5, 6, 7, 8, 9];

/** Tests every number of followers that receive the entry. */
const neitherMoreNorLess = (size: number): ReplicationScenario[] =>
  Array.from({ length: size }, (_, others) => (testNodes) => {
    const leader = among(testNodes, names(size));
    const reached = leader.node.peers.slice(leader.node.peers.length - others);
    leader.rounds(2, reached);
    const index = leader.asks('a');
    leader.rounds(3, reached);
    if (others + 1 > size / 2) leader.hasCommitted(index);
  });

const everybodyLearnsOfIt =
  (size: number): ReplicationScenario =>
  (testNodes) => {
    const leader = among(testNodes, names(size));
    leader.announces(commitsCommand(leader), { heartbeats: 5 });
  };

/** The replies belong to a message that did not contain the second command yet. */
const onlyWhatWasAcknowledged: ReplicationScenario = (testNodes) => {
  const leader = among(testNodes, three);
  leader.rounds(3);
  const first = leader.asks('a');
  leader.heartbeat();
  leader.asks('b');
  leader.acknowledges('n2', first);
  leader.acknowledges('n3', first);
  leader.rounds(3, []);
  leader.hasCommitted(first);
};

/** The second reply gives a majority to the first command, although it names the second one. */
const belowTheLastReply: ReplicationScenario = (testNodes) => {
  const leader = among(testNodes, names(4));
  const [first, second] = [leader.asks('a'), leader.asks('b')];
  leader.heartbeat();
  leader.acknowledges('n2', first);
  leader.acknowledges('n3', second);
  leader.round([]);
  leader.hasCommitted(first);
};

/** The followers acknowledge different parts of a log whose indexes have one and two digits. Some replies are refusals or copies. */
const randomReplies = (options: RandomOptions): RandomScenario<TestNodes>[] =>
  randomScenarios(options, { label: 'reply', seedsPerRun: 8, events: 20 }, (testNodes, randoms, { seed }) => {
    testNodes.checksHandlers = false;
    const leader = among(testNodes, names(2 + (seed % 6)));
    leader.rounds(3);
    const { peers, state } = leader.node;
    const start = state.log.length;
    const stored = new Map(peers.map((peer) => [peer, start]));
    for (let command = 0; command < 9; command++) leader.asks(`${command}`);
    leader.heartbeat();
    for (const random of randoms) {
      const [peer, success] = [random.pick(peers), random.happens(0.85)];
      const index = Math.min(state.log.length, (stored.get(peer) as Index) + random.below(5));
      if (success) stored.set(peer, index);
      else leader.acknowledges(peer, index, { success });
      // A refusal may lower `matchIndex`, so an acknowledgement always follows.
      leader.acknowledges(peer, stored.get(peer) as Index);
      leader.round([]);
      const byMajority = [...stored.values()].sort((a, b) => b - a)[Math.ceil(peers.length / 2) - 1] as Index;
      if (byMajority > start) leader.hasCommitted(byMajority);
    }
  });

const withHalfOfThePeers =
  (names: readonly string[]): ReplicationScenario =>
  (testNodes) => {
    commitsCommand(among(testNodes, names), names.slice(2, 4));
    const withoutMajority = among(testNodes, names);
    withoutMajority.asks('a');
    withoutMajority.rounds(5, names.slice(1, 2));
  };

const neverBack: ReplicationScenario = (testNodes) => {
  const leader = among(testNodes, three);
  leader.rounds(3);
  const first = leader.asks('a');
  const second = leader.asks('b');
  leader.rounds(3);
  leader.hasCommitted(second);
  for (const peer of ['n2', 'n3', 'n2']) {
    leader.acknowledges(peer, first);
    leader.acknowledges(peer, 0, { success: false });
  }
  leader.rounds(5);
  leader.hasCommitted(leader.asks('c') - 1);
};

/** n1 committed one command and appended another. Then n3 led a term and could have overwritten the second command. */
const ownEntryOfAnOlderTerm: ReplicationScenario = (testNodes) => {
  const first = among(testNodes, three);
  commitsCommand(first);
  const index = first.asks('b');
  const { node } = first;
  node.hears('n3', heartbeatRefused(node.state.currentTerm + 1));
  const leader = first.reelected(node.state.commitIndex);
  leader.acknowledges('n2', index);
  leader.rounds(2, []);
};

/** n1 was the leader before. Entries that were acknowledged in that term may have been overwritten since. */
const answersOfAnOlderTerm: ReplicationScenario = (testNodes) => {
  const { before, leader } = deposedAndBack(testNodes, 3);
  for (const peer of ['n2', 'n3']) leader.acknowledges(peer, before.index, { term: before.term });
  leader.rounds(2, []);
};

/**
 * When n1 was the leader before, n2 acknowledged an entry at this index. In the current term, only n3 has acknowledged
 * the new entry. n1 must not add the old reply of n2 to reach a majority of three.
 */
const everyLeadershipAnew: ReplicationScenario = (testNodes) => {
  const { leader, index } = deposedAndBack(testNodes, 5);
  leader.heartbeat();
  leader.acknowledges('n2', 2);
  leader.acknowledges('n3', index);
  leader.rounds(2, []);
  leader.acknowledges('n4', index);
  leader.rounds(2, []);
  leader.hasCommitted(index);
};

/** After its entries were overwritten several times, a new leader must still accept and commit commands. */
const whatIsOverwrittenCountsNoMore: ReplicationScenario = (testNodes) => {
  let leader = leaderOf(testNodes, three, [1, 3]);
  for (let leadership = 0; leadership < 5; leadership++) {
    for (let command = 0; command < 10; command++) leader.asks(`${command}`);
    const term = leader.node.state.currentTerm + 1;
    leader.node.hears('n3', part([1, 3, term], { term, leader: 'n3', prev: 2 }));
    leader = leader.reelected();
    for (const peer of leader.node.peers) leader.peer(peer).log = leader.node.state.log.slice(0, 3);
  }
  commitsCommand(leader);
};

const nobodyAnswers: ReplicationScenario = (testNodes) => {
  const leader = among(testNodes, names(2));
  leader.asks('a');
  leader.rounds(20, []);
};

/** A leader works as before after a long time without commands. */
const afterManyHeartbeats: ReplicationScenario = (testNodes) => {
  const leader = among(testNodes, names(2));
  leader.asks('a');
  leader.rounds(1_010);
  leader.announces(commitsCommand(leader), { heartbeats: 5 });
};

/** The node learned as a follower that two entries are committed, and must still know this as the leader. */
const keepsWhatIsCommitted: ReplicationScenario = (testNodes) => {
  const log = [1, 1, 3];
  const n1 = testNodes.follower(three, { term: 3, log });
  n1.hears('n2', part(log, { term: 3, prev: 3, commit: 2 }));
  const { commitIndex } = n1.state;
  makeLeader(n1);
  const peers = n1.peers.map((peer) => new CorrectFollower(peer, logOf(log)));
  const leader = new LeaderChecker(n1, peers, 'commit', commitIndex);
  commitsCommand(leader);
};

/**
 * Makes n1 the leader, lets n2 acknowledge its command, lets n3 lead the next term without it, then makes n1 the leader
 * again. Returns the overwritten command as `before`, and the `index` of the first command of the new term.
 */
function deposedAndBack(testNodes: TestNodes, size: number) {
  const first = leaderOf(testNodes, names(size), [1, 3]);
  const n1 = first.node;
  const term = n1.state.currentTerm;
  first.asks('a');
  first.asks('a');
  const old = first.asks('a');
  first.heartbeat();
  // In a cluster of three, this reply would already commit the entry. There, the scenario delivers the reply later.
  if (size > 3) first.acknowledges('n2', old);
  n1.hears('n3', heartbeatRefused(term + 1));
  n1.hears('n3', part([1, 3, term + 1], { term: term + 1, leader: 'n3', prev: 2 }));
  const leader = first.reelected();
  return { before: { index: old, term }, leader, index: leader.asks('b') };
}

function commitsCommand(leader: LeaderChecker, reached?: readonly string[]): Index {
  const index = leader.asks('a');
  leader.rounds(5, reached);
  leader.hasCommitted(index);
  return index;
}
