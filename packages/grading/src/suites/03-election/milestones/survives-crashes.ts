/** §5.1, Figure 2 "Persistent state": tests that a node keeps its term and its vote after a crash. */
import type { Election } from '@weekend/raft';
import type { MilestoneTest } from '../../../suite.ts';
import { heartbeat, heartbeatRefused, requestVote, three } from '../../raft/messages.ts';
import { withClients } from '../../raft/test-nodes.ts';
import { check } from '../check.ts';
import { manyElections } from '../many-elections.ts';
import { type ElectionScenario, makeCandidate, type Node, runElectionScenarios } from '../test-nodes.ts';
import { checkVoteGranted, checkVoteRefused } from '../vote-checks.ts';

export const survivesCrashes: MilestoneTest<Election> = (stage, randomOptions) =>
  runElectionScenarios(
    stage,
    ['onNewerTerm', 'onElectionTimeout', 'onRequestVote', 'onLeaderHeard'],
    [
      theVoteForAnother,
      theVoteForItself,
      theTermOfAnAnswer,
      theVoteOfAnOlderTerm,
      standsInANewTerm,
      withClients(theVoteForAnother),
      ...manyElections(randomOptions, { crashes: true }),
    ],
  );

const theVoteForAnother: ElectionScenario = (testNodes) => {
  const n1 = testNodes.follower(three, { term: 4 });
  checkVoteGranted(n1, requestVote(5, 'n2'));
  n1.crashes();
  checkVoteRefused(n1, requestVote(5, 'n3'));
  checkVoteGranted(n1, requestVote(5, 'n2'));
};

const theVoteForItself: ElectionScenario = (testNodes) => {
  const n1 = testNodes.candidate(three, { term: 4 });
  const { currentTerm } = n1.state;
  n1.crashes();
  checkVoteRefused(n1, requestVote(currentTerm, 'n2'));
};

/** The node has replied to the leader of term 5, so it must not vote in term 4 after a crash. */
const theTermOfAnAnswer: ElectionScenario = (testNodes) => {
  const n1 = testNodes.follower(three, { term: 4 });
  n1.hears('n3', heartbeat(5, 'n3'));
  n1.crashes();
  isStillIn(n1, 5);
  checkVoteRefused(n1, requestVote(4, 'n2'));
};

/** The vote was for term 4. The node then learned about term 5 and crashed, so it can still vote in term 5. */
const theVoteOfAnOlderTerm: ElectionScenario = (testNodes) => {
  const n1 = testNodes.follower(three, { term: 3 });
  checkVoteGranted(n1, requestVote(4, 'n2'));
  n1.hears('n2', heartbeatRefused(5));
  n1.crashes();
  checkVoteGranted(n1, requestVote(5, 'n3'));
  n1.crashes();
  checkVoteRefused(n1, requestVote(5, 'n2'));
};

const standsInANewTerm: ElectionScenario = (testNodes) => {
  const n1 = testNodes.candidate(three, { term: 4 });
  const { currentTerm } = n1.state;
  n1.crashes();
  isStillIn(n1, currentTerm);
  makeCandidate(n1);
};

function isStillIn({ me, state }: Node, term: number): void {
  check(state.currentTerm === term, 'term-lost', { node: me, before: term, after: state.currentTerm });
}
