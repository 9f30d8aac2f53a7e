/**
 * §5.1: tests that a node that sees a newer term updates its own term and becomes a follower.
 *
 * Each scenario puts one node into a chosen state, delivers a message, and checks the node's state and disk. It checks only what the
 * task requires, so that any correct design passes. For example:
 *
 *     n1 is a follower of term 4, and has voted for n2. It receives a reply of term 5.
 *     Expected: a follower of term 5, without a vote and without a leader.
 *
 * The first `check` that fails ends the milestone. Its id, such as `old-vote-kept`, selects the message and the hint in `../texts`.
 */
import type { Election } from '@weekend/raft';
import type { MilestoneTest } from '../../../suite.ts';
import { standing } from '../../raft/check.ts';
import { heartbeat, heartbeatRefused, three } from '../../raft/messages.ts';
import { withClients } from '../../raft/test-nodes.ts';
import { check } from '../check.ts';
import { type ElectionScenario, followsNobody, type Node, runElectionScenarios } from '../test-nodes.ts';

export const newerTerm: MilestoneTest<Election> = (stage) =>
  runElectionScenarios(
    stage,
    ['onNewerTerm'],
    [
      aFollower,
      aFollowerFarBehind,
      stepsDown('candidate', 1),
      stepsDown('leader', 3),
      onTheDiskBeforeAnAnswer,
      withClients(stepsDown('leader', 1)),
    ],
  );

const aFollower: ElectionScenario = (testNodes) => {
  const n1 = testNodes.follower(three, { term: 4, votedFor: 'n2', log: [1, 3, 3] });
  n1.hears('n3', heartbeatRefused(5));
  isFreshFollower(n1, 5);
};

const aFollowerFarBehind: ElectionScenario = (testNodes) => {
  const n1 = testNodes.follower(three, { term: 1, votedFor: 'n1', log: [1] });
  for (const term of [9, 5000, 5_000_000]) {
    // The node must forget this leader. Otherwise, it would still send clients there.
    n1.state.role = { kind: 'follower', leader: 'n3' };
    n1.hears('n2', heartbeatRefused(term));
    isFreshFollower(n1, term);
  }
};

const stepsDown =
  (role: 'candidate' | 'leader', termsAhead: number): ElectionScenario =>
  (testNodes) => {
    const n1 = testNodes.already(role, three, { term: 4 });
    const newer = n1.state.currentTerm + termsAhead;
    n1.hears('n3', heartbeatRefused(newer));
    isFreshFollower(n1, newer);
  };

/** `raftNode` replies to the heartbeat. The term must be on the disk before this reply. */
const onTheDiskBeforeAnAnswer: ElectionScenario = (testNodes) => {
  const n1 = testNodes.follower(three, { term: 4, votedFor: 'n2' });
  n1.hears('n3', heartbeat(5, 'n3'));
  const { currentTerm: saved = null } = n1.disk;
  check(saved === 5, 'term-not-saved', { node: 'n1', term: 5, saved });
  noOldVoteOnDisk(n1);
};

function isFreshFollower(node: Node, term: number): void {
  const { me, state } = node;
  const { currentTerm, votedFor } = state;
  check(currentTerm === term, 'term-not-updated', { node: me, newer: term, term: currentTerm });
  check(state.role.kind === 'follower', 'not-follower', { ...standing(state), newer: term });
  check(votedFor === null, 'old-vote-kept', { node: me, term, votedFor });
  noOldVoteOnDisk(node);
  followsNobody(node);
}

/**
 * The node may wait with saving the new term until it sends its next message. But when it saves the term, it must also remove the
 * vote of the older term from the disk.
 */
function noOldVoteOnDisk({ me, state, disk }: Node): void {
  const { votedFor = null } = disk;
  const isOld = disk.currentTerm === state.currentTerm && state.votedFor === null && votedFor !== null;
  check(!isOld, 'old-vote-saved', { node: me, term: state.currentTerm, votedFor });
}
