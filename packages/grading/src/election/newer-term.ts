/** §5.1: tests that a node that sees a newer term updates its own term and becomes a follower. */
import { copyPlainData, findDifference } from '@weekend/protocol';
import type { Election } from '@weekend/raft';
import { standing } from '../raft/check.ts';
import { heartbeat, heartbeatRefused } from '../raft/messages.ts';
import type { MilestoneTest } from '../suite.ts';
import { check } from './check.ts';
import { type ElectionScenario, type Node, runElectionScenarios } from './test-nodes.ts';

export const newerTerm: MilestoneTest<Election> = (stage) =>
  runElectionScenarios(
    stage,
    ['onNewerTerm'],
    [aFollower, aFollowerFarBehind, aFollowerOfSomebody, aCandidate, aLeader, onTheDiskBeforeAnAnswer, nothingElse],
  );

const three = ['n1', 'n2', 'n3'];

const aFollower: ElectionScenario = (testNodes) => {
  const n1 = testNodes.follower(three, { term: 4, votedFor: 'n2' });
  n1.hears('n3', heartbeatRefused(5));
  isFreshFollower(n1, 5);
};

const aFollowerFarBehind: ElectionScenario = (testNodes) => {
  const n1 = testNodes.follower(three, { term: 1, votedFor: 'n1' });
  for (const term of [9, 5000]) {
    n1.hears('n2', heartbeatRefused(term));
    isFreshFollower(n1, term);
  }
};

/** The node must forget the leader of the old term. Otherwise, it would still send clients to that leader. */
const aFollowerOfSomebody: ElectionScenario = (testNodes) => {
  const n1 = testNodes.follower(three, { term: 4 });
  n1.state.role = { kind: 'follower', leader: 'n2' };
  n1.hears('n3', heartbeatRefused(5));
  isFreshFollower(n1, 5);
  const { role } = n1.state;
  const leader = role.kind === 'follower' ? role.leader : null;
  check(leader === null, 'unknown-leader', { node: 'n1', leader: leader ?? '', term: 5 });
};

const aCandidate: ElectionScenario = (testNodes) => {
  const n1 = testNodes.already('candidate', three, { term: 4 });
  const newer = n1.state.currentTerm + 1;
  n1.hears('n3', heartbeatRefused(newer));
  isFreshFollower(n1, newer);
};

const aLeader: ElectionScenario = (testNodes) => {
  const n1 = testNodes.already('leader', three, { term: 4 });
  const newer = n1.state.currentTerm + 3;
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

const nothingElse: ElectionScenario = (testNodes) => {
  const n1 = testNodes.follower(three, { term: 4, votedFor: 'n2', log: [1, 3, 3] });
  const log = copyPlainData(n1.state.log);
  n1.hears('n3', heartbeatRefused(5));
  check(findDifference(log, n1.state.log, 'log') === undefined, 'log-changed', { node: 'n1' });
};

function isFreshFollower(node: Node, term: number): void {
  const { me, state } = node;
  const { currentTerm, votedFor } = state;
  check(currentTerm === term, 'term-not-updated', { node: me, newer: term, term: currentTerm });
  check(state.role.kind === 'follower', 'not-follower', { ...standing(state), newer: term });
  check(votedFor === null, 'old-vote-kept', { node: me, term, votedFor });
  noOldVoteOnDisk(node);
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
