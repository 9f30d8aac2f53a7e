/**
 * §5.2: tests that a message from the leader turns candidates into followers, and that all nodes then know the leader.
 */
import type { Election, Message } from '@weekend/raft';
import { alsoWithNames, withOddInput } from '../../../scenario.ts';
import type { MilestoneTest } from '../../../suite.ts';
import { standing } from '../../raft/check.ts';
import { heartbeat, refusal, requestVote, three, vote } from '../../raft/messages.ts';
import { check } from '../check.ts';
import { handlers } from '../node.ts';
import {
  type ElectionScenario,
  followsNobody,
  makeCandidate,
  makeLeader,
  type Node,
  runElectionScenarios,
  stillLeads,
} from '../test-nodes.ts';
import { checkVoteGranted, checkVoteRefused } from '../vote-checks.ts';

export const yieldsToTheLeader: MilestoneTest<Election> = (stage) =>
  runElectionScenarios(stage, handlers, [
    ...starts.flatMap((start) => [0, 1].map((termsAhead) => followsLeader(start, termsAhead))),
    aCandidateWhoseTermIsNewer,
    aLeaderWhoseTermIsNewer,
    aVoterHasHeardNobody,
    theVoteStays,
    theLeaderReturns,
    withOddInput('sender', followsANewMember),
    ...alsoWithNames(['0', '1', '10'], followsAnyName),
    ...alsoWithNames(['10', '1', '0'], followsAnyName),
    twoNodesTogether,
  ]);

/** A leader restarts and asks for votes again. It may be the only node whose log can win. */
const theLeaderReturns: ElectionScenario = (testNodes) => {
  const n1 = testNodes.follower(three, { term: 4 });
  n1.hears('n2', heartbeat(4, 'n2'));
  makeCandidate(n1);
  checkVoteGranted(n1, requestVote(n1.state.currentTerm + 1, 'n2'));
};

/** n1 has missed the entry that added n4. */
const followsANewMember: ElectionScenario = (testNodes) => {
  const n1 = testNodes.candidate(three, { term: 3 });
  const { currentTerm } = n1.state;
  n1.hears('n4', heartbeat(currentTerm, 'n4'));
  follows(n1, 'n4', currentTerm);
};

/** Brings a new follower into the state in which the heartbeat arrives. */
type Start = (node: Node) => void;

const starts: readonly Start[] = [
  () => {},
  makeCandidate,
  (node) => {
    makeCandidate(node);
    for (const peer of ['n1', 'n3']) node.hears(peer, vote(node.state.currentTerm));
  },
  // The node votes for a candidate that loses.
  (node) => checkVoteGranted(node, requestVote(5, 'n1')),
  (node) => checkVoteGranted(node, requestVote(5, 'n7')),
];

/** The node follows the sender of a heartbeat, whichever name comes first. Late messages do not change its leader. */
const followsLeader =
  (start: Start, termsAhead: number): ElectionScenario =>
  (testNodes) => {
    const node = testNodes.follower(['n4', 'n1', 'n2', 'n3', 'n5', 'n6', 'n7'], { term: 4 });
    start(node);
    const term = node.state.currentTerm + termsAhead;
    const leader = termsAhead === 0 ? 'n2' : 'n6';
    const late = [
      heartbeat(term - 1, 'n5'),
      requestVote(term, 'n5'),
      requestVote(term - 1, 'n5'),
      refusal(term),
      vote(term - 1),
    ];
    for (const message of late) {
      node.hears(leader, heartbeat(term, leader));
      follows(node, leader, term);
      node.hears('n5', message);
      follows(node, leader, term, message);
    }
    node.hears('n3', heartbeat(term + 1, 'n3'));
    follows(node, 'n3', term + 1);
  };

/** The heartbeat comes from an outdated leader. The candidate continues and can win. */
const aCandidateWhoseTermIsNewer: ElectionScenario = (testNodes) => {
  const n1 = testNodes.candidate(three, { term: 3 });
  const { currentTerm } = n1.state;
  n1.hears('n2', heartbeat(currentTerm - 1, 'n2'));
  const isUnchanged = n1.state.role.kind === 'candidate' && n1.state.currentTerm === currentTerm;
  check(isUnchanged, 'candidate-gave-up', { ...standing(n1.state), stood: currentTerm });
  makeLeader(n1);
};

const aLeaderWhoseTermIsNewer: ElectionScenario = (testNodes) => {
  const n1 = testNodes.leader(three, { term: 3 });
  const { currentTerm } = n1.state;
  n1.hears('n2', heartbeat(currentTerm - 1, 'n2'));
  stillLeads(n1, currentTerm, 'old-heartbeat');
};

/**
 * The node must not treat the candidate that it voted for, or the leader of an older term, as the leader of this term. It would
 * send clients to the wrong node.
 */
const aVoterHasHeardNobody: ElectionScenario = (testNodes) => {
  const n1 = testNodes.follower(three, { term: 4 });
  checkVoteGranted(n1, requestVote(5, 'n2'));
  followsNobody(n1);
  n1.hears('n3', heartbeat(4, 'n3'));
  followsNobody(n1);
};

/**
 * The first heartbeat of the winner arrives, then a late request of the loser. The node has already used its vote in
 * this term.
 */
const theVoteStays: ElectionScenario = (testNodes) => {
  const n1 = testNodes.follower(three, { term: 4 });
  checkVoteGranted(n1, requestVote(5, 'n2'));
  n1.hears('n2', heartbeat(5, 'n2'));
  checkVoteRefused(n1, requestVote(5, 'n3'));
  n1.hears('n2', heartbeat(5, 'n2'));
  checkVoteRefused(n1, requestVote(5, 'n3'));
};

const followsAnyName =
  ([a, b, c]: readonly [string, string, string]): ElectionScenario =>
  (testNodes) => {
    const candidate = testNodes.candidate([a, b, c], { term: 3 });
    const { currentTerm } = candidate.state;
    candidate.hears(c, heartbeat(currentTerm, c));
    follows(candidate, c, currentTerm);
    const follower = testNodes.follower([b, a, c], { term: 3 });
    follower.hears(c, heartbeat(currentTerm, c));
    follows(follower, c, currentTerm);
  };

/** Two followers run in one process and know different leaders, so the code must not keep the leader in a global variable. */
const twoNodesTogether: ElectionScenario = (testNodes) => {
  const n1 = testNodes.follower(['n1', 'n2', 'n3', 'n4'], { term: 3 });
  const n2 = testNodes.follower(['n2', 'n1', 'n3', 'n4'], { term: 3 });
  n1.hears('n3', heartbeat(3, 'n3'));
  n2.hears('n4', heartbeat(4, 'n4'));
  follows(n1, 'n3', 3);
  follows(n2, 'n4', 4);
};

function follows({ me, state }: Node, leader: string, term: number, late?: Message): void {
  const isAfterVote = late?.kind === 'RequestVote';
  const { role, currentTerm } = state;
  const isFollower = role.kind === 'follower' && currentTerm === term;
  check(isFollower, 'leader-not-followed', { ...standing(state), leader, led: term, ...(late && { late: late.kind }) });
  check(role.leader === leader, 'wrong-leader', { node: me, leader, term, found: role.leader, isAfterVote });
}
