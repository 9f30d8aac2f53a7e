/**
 * The nodes of a replication scenario: Raft nodes that run the student's stage, with a reference election and simple
 * clients.
 */

import type { Address, Protocol } from '@weekend/protocol';
import { type Raft, type Replication, raftNode, type State } from '@weekend/raft';
import { ignoreUnwrittenHandlers } from '../../ignore-unwritten.ts';
import { type RandomScenario, runScenarios, withOddInput } from '../../scenario.ts';
import type { RuleViolation } from '../../suite.ts';
import type { TestNode } from '../../test-node.ts';
import { formatRun } from '../raft/format-run.ts';
import { vote } from '../raft/messages.ts';
import type { OtherStages } from '../raft/other-stages.ts';
import { checkOwnWork } from '../raft/own-work/check-own-work.ts';
import { plainElection } from '../raft/plain-election.ts';
import { RaftTestNodes, type Start } from '../raft/test-nodes.ts';
import { wellFormed } from '../raft/well-formed.ts';
import { logOf } from './entries.ts';
import { recordingClient } from './recording-client.ts';

export type Node = TestNode<Raft>;

export type ReplicationScenario = (testNodes: TestNodes) => void;

/** Returns the same scenario, but a month passes before every third event of a node. */
export const withSleep = (scenario: ReplicationScenario): ReplicationScenario =>
  withOddInput('sleep', (testNodes) => scenario(Object.assign(testNodes, { naps: true })));

/**
 * Returns the same scenario without `checkHandlers`, which takes most of its time. Only for long or numerous scenarios:
 * the others of the same milestone check the same handlers.
 */
export const withoutHandlerChecks =
  (scenario: ReplicationScenario): ReplicationScenario =>
  (testNodes) =>
    scenario(Object.assign(testNodes, { checksHandlers: false }));

/** Creates a Raft node that runs this replication stage. */
export const replicationNode = (
  replication: Replication,
  { election = plainElection }: OtherStages = {},
): Protocol<Raft> =>
  wellFormed(raftNode({ election, replication: checkOwnWork('replication', replication), keyValue: recordingClient }));

/** The handlers that the scenarios of a follower, of a leader, and of a node in both roles need. */
export const handlersOf = {
  follower: ['onAppendEntries'],
  leader: ['onElected', 'onCommand', 'sendEntries', 'onAppendEntriesReply'],
  both: ['onElected', 'onCommand', 'sendEntries', 'onAppendEntries', 'onAppendEntriesReply'],
} as const;

/** Runs these scenarios in order and returns the first failure. Only the handlers in `needed` must be written. */
export function runReplicationScenarios(
  stage: Replication,
  needed: readonly (keyof Replication)[],
  acts: readonly (ReplicationScenario | RandomScenario<TestNodes>)[],
): RuleViolation | undefined {
  const protocol = replicationNode(ignoreUnwrittenHandlers(stage, needed, ['onCommand']));
  return runScenarios<Raft, TestNodes>(formatRun, acts, (scenario) => new TestNodes(scenario, protocol));
}

export class TestNodes extends RaftTestNodes {
  protected readonly logOf = logOf;

  /** Returns a node that has won the election of the term after `term`. */
  leader(names: readonly Address[], start: Start = {}): Node {
    const node = this.follower(names, start);
    makeLeader(node);
    return node;
  }
}

/** Lets the node start an election, unless it is a candidate already, and lets a majority vote for it. */
export function makeLeader(node: Node): void {
  if (node.state.role.kind !== 'candidate') node.fires('election');
  const { currentTerm } = node.state;
  for (const peer of node.peers) {
    if (isLeader(node.state)) return;
    node.hears(peer, vote(currentTerm));
  }
  if (!isLeader(node.state)) throw new Error(`Cannot continue: ${node.me} has all votes, but is not the leader`);
}

export const isLeader = ({ role }: State): boolean => role.kind === 'leader';
