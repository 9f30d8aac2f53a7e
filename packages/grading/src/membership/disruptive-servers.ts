/**
 * Dissertation §4.2.3: tests that removed nodes do not disturb the cluster, and that voters can still elect a new
 * leader.
 */
import type { Address, Millis } from '@weekend/protocol';
import { type Entry, electionTimeout, type Membership } from '@weekend/raft';
import { heartbeat, requestVote } from '../raft/messages.ts';
import type { MilestoneTest } from '../suite.ts';
import { check } from './check.ts';
import { requestChange } from './random-changes.ts';
import {
  commitAll,
  latest,
  lead,
  logOf,
  type MembershipScenario,
  members,
  type Node,
  runMembershipScenarios,
  write,
} from './test-nodes.ts';

export const disruptiveServers: MilestoneTest<Membership> = (stage) =>
  runMembershipScenarios(
    stage,
    ['members', 'onChangeMembers', 'logReceivers', 'ignoresVoteRequest'],
    [
      ...['n1', 'n4'].flatMap((me) =>
        ['n3', 'n5'].flatMap((from) => silences.map((silence) => hearsCandidate(me, from, silence))),
      ),
      leaderLeads,
      candidateVotes,
      hasJustStarted,
      ...[log, logOf([1])].map(learnsOfRemoval),
    ],
  );

/** n4 is a learner, and n5 is not in this log. Both can be voters in the log of the candidate. */
const log = logOf([1, 1], { 2: members(1, ['n1', 'n2', 'n3'], ['n4']) });

/** The times between the last heartbeat and the vote request. 0: no heartbeat has arrived. */
const silences = [0, 1, electionTimeout.min - 1, electionTimeout.min + 1, 2 * electionTimeout.max];

const hearsCandidate =
  (me: Address, from: Address, silence: Millis): MembershipScenario =>
  (start) => {
    const node = start(log, me);
    if (silence > 0) node.hears('n2', heartbeat(4, 'n2'));
    // The delivery of the request takes 1 ms.
    node.now += Math.max(0, silence - 1);
    if (silence > 0 && silence < electionTimeout.min) ignores(node, from, 'follower');
    else votes(node, from, silence);
  };

const leaderLeads: MembershipScenario = (start) => {
  const node = lead(start(log));
  for (const from of ['n3', 'n5', 'n3']) {
    write(node);
    commitAll(node);
    ignores(node, from, 'leader');
    node.now += electionTimeout.max;
  }
};

const candidateVotes: MembershipScenario = (start) => {
  const node = start(log);
  node.fires('election');
  votes(node, 'n3', 0);
};

/** `lastContact` is null. This must not count as a heartbeat at time 0. */
const hasJustStarted: MembershipScenario = (start) => {
  const node = start(log);
  node.now = 0;
  votes(node, 'n3', 0);
};

function ignores(node: Node, from: Address, role: 'leader' | 'follower'): void {
  const { currentTerm } = node.state;
  const term = currentTerm + (from === 'n3' ? 1 : 20);
  node.hears(from, requestVote(term, from, { lastLogIndex: 9, lastLogTerm: currentTerm }));
  check(node.state.currentTerm === currentTerm, 'disturbed', { node: node.me, role, term });
}

function votes(node: Node, from: Address, silence: Millis): void {
  node.hears(from, requestVote(node.state.currentTerm + 1, from, { lastLogIndex: 2, lastLogTerm: 1 }));
  const isGranted = node.sent.some(({ message }) => message.kind === 'RequestVoteReply' && message.voteGranted);
  check(isGranted, 'ignores-every-request', { node: node.me, silence });
}

/** The leader must inform a removed voter. Otherwise, that node starts elections. */
const learnsOfRemoval =
  (entries: readonly Entry[]): MembershipScenario =>
  (start) => {
    const node = lead(start(entries));
    commitAll(node);
    requestChange(node, { change: 'remove', member: 'n3' }, latest(node).version);
    node.fires('heartbeat');
    const isSent = node.sent.some(({ to }) => to === 'n3');
    check(isSent, 'removal-not-sent', { node: node.me, member: 'n3' });
  };
