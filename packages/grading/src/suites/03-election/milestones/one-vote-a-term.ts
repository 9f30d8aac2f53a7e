/**
 * §5.2, Figure 2 "RequestVote RPC": tests that a node votes once per term, for the first candidate that asks, and saves its
 * vote before it replies.
 */
import type { Election } from '@weekend/raft';
import { alsoWithNames, withOddInput } from '../../../scenario.ts';
import type { MilestoneTest } from '../../../suite.ts';
import { standing } from '../../raft/check.ts';
import { ofKind, preVote, preVoteReply, requestVote, three } from '../../raft/messages.ts';
import { check } from '../check.ts';
import { manyElections } from '../many-elections.ts';
import { type ElectionScenario, isLeader, type Node, runElectionScenarios } from '../test-nodes.ts';
import { checkFullGrant, checkFullRefusal, checkVoteRefused } from '../vote-checks.ts';

export const oneVoteATerm: MilestoneTest<Election> = (stage, randomOptions) =>
  runElectionScenarios(
    stage,
    ['onNewerTerm', 'onElectionTimeout', 'onRequestVote'],
    [
      theSameAgain,
      nobodyFromAnOlderTerm,
      ...alsoWithNames(['2', '0', '1', '10'], inTwoTerms),
      ...alsoWithNames(['b', 'a', 'A'], forTheFirstOnly),
      ofTwo,
      withOddInput('sender', aNewMember),
      withOddInput('transfer', duringATransfer),
      aCandidateThatIsBehind,
      twoNodesTogether,
      ...(stage.onPreVote || stage.onPreVoteReply ? keptDuringPreVotes : []),
      ...manyElections(randomOptions),
    ],
  );

/**
 * The same candidate requests the vote again, because the reply was lost or the request is repeated. It gets the vote
 * again.
 */
const theSameAgain: ElectionScenario = (testNodes) => {
  const n1 = testNodes.follower(three, { term: 4 });
  checkFullGrant(n1, requestVote(5, 'n2'));
  checkFullGrant(n1, requestVote(5, 'n2'));
  checkFullRefusal(n1, requestVote(5, 'n3'));
  checkFullGrant(n1, requestVote(5, 'n2'));
};

/** Dissertation §4.1: n1 has missed the entry that added n4. Without its vote, the cluster may stay without a leader. */
const aNewMember: ElectionScenario = (testNodes) =>
  checkFullGrant(testNodes.follower(three, { term: 4 }), requestVote(5, 'n4'));

const duringATransfer: ElectionScenario = (testNodes) => {
  const n1 = testNodes.follower(three, { term: 4 });
  n1.state.receiving = { term: 4, lastIndex: 3, chunks: [] };
  checkFullGrant(n1, requestVote(5, 'n2'));
};

const nobodyFromAnOlderTerm: ElectionScenario = (testNodes) => {
  const free = testNodes.follower(three, { term: 5 });
  checkFullRefusal(free, requestVote(4, 'n3'));
  checkFullRefusal(free, requestVote(2, 'n3'));
  checkFullGrant(free, requestVote(5, 'n2'));
  checkFullRefusal(free, requestVote(4, 'n3'));
  checkFullRefusal(free, requestVote(4, 'n2'));
};

const inTwoTerms =
  ([me, a, b, c]: readonly [string, string, string, string]): ElectionScenario =>
  (testNodes) => {
    const voter = testNodes.follower([me, a, b, c], { term: 1 });
    checkFullGrant(voter, requestVote(2, c));
    for (const other of [b, a]) checkFullRefusal(voter, requestVote(2, other));
    checkFullGrant(voter, requestVote(3, a));
    for (const other of [c, b]) checkFullRefusal(voter, requestVote(3, other));
    checkFullGrant(voter, requestVote(3, a));
  };

const forTheFirstOnly =
  ([me, first, second]: readonly [string, string, string]): ElectionScenario =>
  (testNodes) => {
    const voter = testNodes.follower([me, first, second], { term: 1 });
    checkFullGrant(voter, requestVote(2, first));
    checkFullRefusal(voter, requestVote(2, second));
    const hasReplied = ofKind('RequestVoteReply', voter.sent).length > 0;
    check(hasReplied, 'refusal-not-sent', { node: me, candidate: second, term: 2 });
  };

/** The smallest cluster in which two candidates can compete. */
const ofTwo: ElectionScenario = (testNodes) => {
  const n1 = testNodes.candidate(['n1', 'n2'], { term: 4 });
  // The milestone `majority` reports this mistake.
  if (isLeader(n1)) return;
  checkFullRefusal(n1, requestVote(n1.state.currentTerm, 'n2'));
  const newer = n1.state.currentTerm + 1;
  checkFullGrant(n1, requestVote(newer, 'n2'));
  checkFullGrant(n1, requestVote(newer, 'n2'));
};

const aCandidateThatIsBehind: ElectionScenario = (testNodes) => {
  const n1 = testNodes.candidate(three, { term: 4 });
  const newer = n1.state.currentTerm + 1;
  checkFullGrant(n1, requestVote(newer, 'n2'));
  check(n1.state.role.kind === 'follower', 'not-follower', { ...standing(n1.state), newer });
  checkFullRefusal(n1, requestVote(newer, 'n3'));
};

/** Two voters run in one process. Each has its own vote, so the code must not keep it in a global variable. */
const twoNodesTogether: ElectionScenario = (testNodes) => {
  const n1 = testNodes.follower(['n1', 'n2', 'n3', 'n4'], { term: 4 });
  const n2 = testNodes.follower(['n2', 'n1', 'n3', 'n4'], { term: 4 });
  checkFullGrant(n1, requestVote(5, 'n3'));
  checkFullGrant(n2, requestVote(5, 'n4'));
  checkFullRefusal(n1, requestVote(5, 'n4'));
  checkFullRefusal(n2, requestVote(5, 'n3'));
};

/** The events of the optional Pre-Vote, each for a node in `term`. */
const preVoteEvents: readonly ((node: Node, term: number) => void)[] = [
  (node) => node.fires('election'),
  (node, term) => node.hears('n3', preVote(term, 'n3')),
  ...[false, true].map((isGranted) => (node: Node, term: number) => {
    node.fires('election');
    node.hears('n4', preVoteReply(term, isGranted));
  }),
];

/** With Pre-Vote, a timeout does not end the term. The node's vote must stay, in memory and on the disk. */
const keptDuringPreVotes: readonly ElectionScenario[] = [false, true].flatMap((crashes) =>
  preVoteEvents.flatMap((happens) =>
    (['follower', 'candidate'] as const).map(
      (role): ElectionScenario =>
        (testNodes) => {
          const n1 = testNodes[role](['n1', 'n2', 'n3', 'n4'], { term: 4 });
          const term = n1.state.currentTerm;
          if (role === 'follower') checkFullGrant(n1, requestVote(term, 'n2'));
          happens(n1, term);
          if (crashes) n1.crashes();
          checkVoteRefused(n1, requestVote(term, 'n3'));
        },
    ),
  ),
);
