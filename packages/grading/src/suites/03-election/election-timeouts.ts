/** Advances the clock of one node, fires its election timer when it is due, and can deliver a message at regular intervals. */
import type { Millis } from '@weekend/protocol';
import { standing } from '../raft/check.ts';
import { ofKind } from '../raft/messages.ts';
import { check, failure } from './check.ts';
import type { Node } from './test-nodes.ts';

/** The longest time that the tests wait for an election, independent of the timeouts that the nodes set. */
export const maxElectionWait: Millis = 10_000;

/** Returns how long the node's election timer still runs. */
export function timeout(node: Node): Millis {
  const due = node.timers.get('election');
  check(due !== undefined, 'no-timer', standing(node.state));
  return due - node.now;
}

/**
 * Lets `duration` pass and calls `happens` at every interval. Returns whether the node starts an election or a Pre-Vote
 * (§9.6) in this time.
 */
export function startsElectionWithin(
  node: Node,
  duration: Millis,
  every: Millis = duration,
  happens?: () => void,
): boolean {
  const end = node.now + duration;
  while (node.now < end) {
    const next = Math.min(node.now + every, end);
    if (standsBefore(node, next)) return true;
    node.now = Math.max(node.now, next);
    happens?.();
  }
  return false;
}

function standsBefore(node: Node, time: Millis): boolean {
  for (let fired = 0; (node.timers.get('election') ?? Number.POSITIVE_INFINITY) <= time; fired++) {
    if (fired > 1000) throw failure('timer-without-delay', { node: node.me });
    node.fires('election');
    if (asksForVotes(node)) return true;
  }
  return false;
}

const asksForVotes = ({ sent, state }: Node): boolean =>
  ofKind('RequestVote', sent).length > 0 || ofKind('PreVote', sent).length > 0 || state.role.kind === 'candidate';
