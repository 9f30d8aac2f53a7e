/**
 * Explains why a node must grant or refuse its vote. The reason comes from the messages of the scenario, because
 * `votedFor` and `currentTerm` in the student's state may be wrong.
 */
import type { Address } from '@weekend/protocol';
import type { RequestVote, Term } from '@weekend/raft';
import { endOf, isUpToDate } from '../raft/messages.ts';
import { eventsOf, type Node } from './test-nodes.ts';
import type { Logs, WhyGrant, WhyRefuse } from './texts/votes.en.ts';

export function whyGrant(node: Node, request: RequestVote): WhyGrant {
  if (firstVote(node, request.term)?.votedFor === request.candidateId) return { kind: 'same-candidate' };
  const logsMatter = node.state.log.length > 0 || request.lastLogIndex === 0;
  return { kind: 'no-vote-yet', ...(logsMatter && { logs: logsOf(node, request) }) };
}

export function whyRefuse(node: Node, request: RequestVote): WhyRefuse {
  const vote = firstVote(node, request.term);
  const logs = logsOf(node, request);
  const current = newestTerm(node);
  if (!isUpToDate(logs.candidate, logs.voter)) return { kind: 'outdated-log', logs };
  if (request.term < current) return { kind: 'old-term', current };
  if (vote && vote.votedFor !== request.candidateId) return { kind: 'already-voted', ...vote };
  // The node is a candidate whose vote requests are missing or have a wrong term.
  return { kind: 'already-voted', votedFor: node.me, beforeCrash: false };
}

/** Returns the first vote that the node sent in this term. A RequestVote counts as a vote for its sender. */
function firstVote(node: Node, term: Term): { votedFor: Address; beforeCrash: boolean } | undefined {
  const events = eventsOf(node);
  const lastCrash = events.findLastIndex(({ kind }) => kind === 'crash');
  for (const [i, event] of events.entries()) {
    if (event.kind !== 'send' || !('term' in event.message) || event.message.term !== term) continue;
    const { to, message } = event;
    if (message.kind === 'RequestVote') return { votedFor: node.me, beforeCrash: i < lastCrash };
    if (message.kind === 'RequestVoteReply' && message.voteGranted) return { votedFor: to, beforeCrash: i < lastCrash };
  }
  return undefined;
}

const newestTerm = (node: Node): Term =>
  eventsOf(node).reduce((newest, event) => {
    if (event.kind === 'boot') return Math.max(newest, event.saved.currentTerm ?? 0);
    return 'message' in event && 'term' in event.message ? Math.max(newest, event.message.term) : newest;
  }, 0);

const logsOf = ({ state: { log } }: Node, { lastLogIndex, lastLogTerm }: RequestVote): Logs => ({
  candidate: { lastLogIndex, lastLogTerm },
  voter: endOf(log),
});
