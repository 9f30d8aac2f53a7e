/**
 * Dissertation §4.2.3: tests that removed nodes do not disturb the cluster, and that voters can still elect a new
 * leader.
 */
import type { Address, Millis } from '@weekend/protocol';
import { electionTimeout, type Membership } from '@weekend/raft';
import { heartbeat, requestVote } from '../raft/messages.ts';
import type { MilestoneTest } from '../suite.ts';
import { check } from './check.ts';
import {
  change,
  commitAll,
  lead,
  logOf,
  type MembershipScenario,
  members,
  type Node,
  runMembershipScenarios,
} from './test-nodes.ts';

export const disruptiveServers: MilestoneTest<Membership> = (stage) =>
  runMembershipScenarios(
    stage,
    ['members', 'onChangeMembers', 'logReceivers', 'ignoresVoteRequest'],
    [
      ...[followerHasLeader, leaderLeads, followerHasNone(0), followerHasNone(2 * electionTimeout.max)],
      ...[followerHasNone(electionTimeout.min + 10), followerHasNone(2 * electionTimeout.max, 'n4')],
      candidateVotes,
      ...[[], ['n4']].map(isToldOfRemoval),
    ],
  );

const followerHasLeader: MembershipScenario = (start) => {
  const node = start(logOf([1]));
  node.hears('n2', heartbeat(4, 'n2'));
  for (const passed of [0, electionTimeout.min - 10]) {
    node.now += passed;
    // n3 is still a voter in the log of this node, and its own log is longer.
    for (const from of ['n5', 'n3']) {
      node.hears(from, requestVote(9, from, { lastLogIndex: 9, lastLogTerm: 4 }));
      check(node.state.currentTerm === 4, 'disturbed', { node: node.me, role: 'follower', term: 9 });
    }
  }
};

const leaderLeads: MembershipScenario = (start) => {
  const node = lead(start(logOf([1])));
  commitAll(node);
  node.fires('heartbeat');
  commitAll(node);
  for (const from of ['n5', 'n3']) {
    node.hears(from, requestVote(9, from, { lastLogIndex: 9, lastLogTerm: 4 }));
    check(node.state.role.kind === 'leader', 'disturbed', { node: node.me, role: 'leader', term: 9 });
  }
};

/**
 * `silence`: the time since the node last received a message from a leader, or 0 if it never received one. `from`: the
 * candidate. It can be a voter that this node does not know yet, because the entry that added it has not arrived here.
 */
const followerHasNone =
  (silence: Millis, from: Address = 'n3'): MembershipScenario =>
  (start) => {
    const node = start(logOf([1]));
    if (silence > 0) node.hears('n2', heartbeat(4, 'n2'));
    node.now += silence;
    node.hears(from, requestVote(5, from, { lastLogIndex: 1, lastLogTerm: 1 }));
    check(grantsVote(node), 'ignores-every-request', { node: node.me, silence });
  };

const candidateVotes: MembershipScenario = (start) => {
  const node = start(logOf([1]));
  node.fires('election');
  node.hears('n3', requestVote(6, 'n3'));
  check(grantsVote(node), 'ignores-every-request', { node: node.me, silence: 0 });
};

const grantsVote = ({ sent }: Node): boolean =>
  sent.some(({ message }) => message.kind === 'RequestVoteReply' && message.voteGranted);

/**
 * The leader must inform the removed node. Otherwise, that node does not know about its removal and starts elections.
 */
const isToldOfRemoval =
  (learners: readonly Address[]): MembershipScenario =>
  (start) => {
    const node = lead(start(logOf([1, 1], { 2: members(1, ['n1', 'n2', 'n3'], learners) })));
    commitAll(node);
    change(node, 'remove', 'n3', 1);
    let isTold = false;
    for (let round = 0; round < 10 && !isTold; round++) {
      node.fires('heartbeat');
      isTold = replyAsRemoved(node);
    }
    check(isTold, 'removal-not-sent', { node: node.me, member: 'n3' });
  };

/** n3 stores only the first entry and refuses later ones. Returns whether it has received an entry with members. */
function replyAsRemoved(node: Node): boolean {
  for (const { to, message } of node.sent) {
    if (to !== 'n3' || message.kind !== 'AppendEntries') continue;
    if (message.entries.some(({ command }) => command.kind === 'no-op' && command.members?.version === 2)) return true;
    const success = message.prevLogIndex <= 1;
    const { currentTerm: term } = node.state;
    node.hears('n3', { kind: 'AppendEntriesReply', term, success, matchIndex: success ? 1 : 0 });
  }
  return false;
}
