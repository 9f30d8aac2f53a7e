/**
 * Checks the rules of the election timer after random earlier events: a node can have won and lost several elections, and can
 * have followed several leaders.
 */
import { Random } from '@weekend/simulator';
import { heartbeat, heartbeatRefused, requestVote } from '../raft/messages.ts';
import type { RandomScenario } from '../scenario.ts';
import type { RandomOptions } from '../suite.ts';
import { names } from './node.ts';
import { makeCandidate, makeLeader, type Node, type TestNodes } from './test-nodes.ts';
import { timerRules, upToDate } from './timer-rules.ts';
import { checkVoteGranted } from './vote-checks.ts';

const eventsPerRun = 8;

/** Creates one scenario for every two seeds. */
export const timerHistories = ({ seed, seeds }: RandomOptions): RandomScenario<TestNodes>[] =>
  Array.from({ length: Math.ceil(seeds / 2) }, (_, i) => ({
    seed: seed + i,
    events: eventsPerRun,
    act(testNodes, events) {
      const node = testNodes.follower(names(4), { term: 5, log: [1, 3] });
      node.state.commitIndex = 1;
      for (const event of events) someEvent(node, new Random(seed + i, `timer history, event ${event}`));
      new Random(seed + i, 'timer rule').pick(timerRules)(node);
    },
  }));

/** Something happens in the current or in a new term. Then the node sees a newer term and is a follower again. */
function someEvent(node: Node, random: Random): void {
  const peer = random.pick(node.peers);
  const newer = node.state.currentTerm + 1;
  switch (random.below(5)) {
    case 0:
      node.hears(peer, heartbeat(newer, peer));
      break;
    case 1:
      makeCandidate(node);
      break;
    case 2:
      makeCandidate(node);
      makeLeader(node);
      break;
    case 3:
      checkVoteGranted(node, requestVote(newer, peer, upToDate));
      break;
    default:
      node.crashes();
  }
  node.hears(peer, heartbeatRefused(node.state.currentTerm + 1));
}
