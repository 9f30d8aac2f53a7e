/**
 * Checks the rules of the election timer after random earlier events: a node can have won and lost several elections, and can
 * have followed several leaders.
 */

import { Random } from '@weekend/simulator';
import { heartbeat, heartbeatRefused, names, requestVote } from '../raft/messages.ts';
import { randomScenarios } from '../raft/random-runs.ts';
import type { RandomScenario } from '../scenario.ts';
import type { RandomOptions } from '../suite.ts';
import { makeCandidate, makeLeader, type Node, type TestNodes } from './test-nodes.ts';
import { timerRules, upToDate } from './timer-rules.ts';
import { checkVoteGranted } from './vote-checks.ts';

export const timerHistories = (options: RandomOptions): RandomScenario<TestNodes>[] =>
  randomScenarios(options, { label: 'timer history, event', seedsPerRun: 2, events: 8 }, (testNodes, randoms, run) => {
    const node = testNodes.follower(names(4), { term: 5, log: [1, 3] });
    node.state.commitIndex = 1;
    for (const random of randoms) someEvent(node, random);
    new Random(run.seed, 'timer rule').pick(timerRules)(node);
  });

/** Something happens in the current or in a new term. Then the node sees a newer term and is a follower again. */
function someEvent(node: Node, random: Random): void {
  const peer = random.pick(node.peers);
  const newer = node.state.currentTerm + 1;
  const kind = random.pick(['heartbeat', 'stands', 'wins', 'votes', 'crash']);
  if (kind === 'heartbeat') node.hears(peer, heartbeat(newer, peer));
  if (kind === 'stands' || kind === 'wins') makeCandidate(node);
  if (kind === 'wins') makeLeader(node);
  if (kind === 'votes') checkVoteGranted(node, requestVote(newer, peer, upToDate));
  if (kind === 'crash') node.crashes();
  node.hears(peer, heartbeatRefused(node.state.currentTerm + 1));
}
