/** Requests a vote from a node and checks the reply. A node may also refuse by not replying. */
import { electionTimeout, type RequestVote } from '@weekend/raft';
import { ofKind } from '../raft/messages.ts';
import { check, failure } from './check.ts';
import type { Node } from './test-nodes.ts';
import { whyGrant, whyRefuse } from './vote-reasons.ts';

export function checkVoteGranted(node: Node, request: RequestVote): void {
  const replies = requestFrom(node, request);
  if (replies.some(({ voteGranted }) => voteGranted)) return;
  const reply = replies.length > 0 ? 'refused' : 'none';
  const reason = whyGrant(node, request);
  check(reason.kind !== 'same-candidate', 'repeated-request-refused', named(node, request));
  if (reason.kind === 'no-vote-yet') throw failure('vote-not-granted', { ...named(node, request), reply, reason });
}

export function checkVoteRefused(node: Node, request: RequestVote): void {
  if (requestFrom(node, request).some(({ voteGranted }) => voteGranted))
    throw failure('vote-granted', { ...named(node, request), reason: whyRefuse(node, request) });
}

/** Checks that the vote is granted and saved, and that all fields of the reply are correct. */
export function checkFullGrant(node: Node, request: RequestVote): void {
  checkVoteGranted(node, request);
  checkReplies(node, request);
  const { currentTerm: term = null, votedFor = null } = node.disk;
  const isSaved = term === request.term && votedFor === request.candidateId;
  check(isSaved, 'vote-not-saved', { ...named(node, request), saved: { term, votedFor } });
}

/** Checks that the vote is refused, and that the saved vote does not change. */
export function checkFullRefusal(node: Node, request: RequestVote): void {
  const { candidateId: candidate } = request;
  const before = node.disk.votedFor;
  checkVoteRefused(node, request);
  checkReplies(node, request);
  const isSaved = node.disk.votedFor === candidate && before !== candidate;
  check(!isSaved, 'refused-but-saved', { node: node.me, candidate });
}

function requestFrom(node: Node, request: RequestVote) {
  // §6: a node may ignore candidates shortly after a heartbeat, so the request arrives later. No timer fires until then.
  const wait = Math.max(0, (node.state.lastContact ?? 0) + electionTimeout.max - node.now);
  node.now += wait;
  for (const [timer, due] of node.timers) node.timers.set(timer, due + wait);
  node.hears(request.candidateId, request);
  return ofKind('RequestVoteReply', node.sent).map(({ message }) => message);
}

/** Checks that every reply goes to the candidate and contains the node's current term, which must already be saved. */
function checkReplies({ me, state, disk, sent }: Node, { candidateId: candidate }: RequestVote): void {
  const replies = ofKind('RequestVoteReply', sent);
  const kinds = new Set(replies.map(({ message }) => message.voteGranted));
  check(kinds.size < 2, 'two-replies', { node: me, candidate });
  for (const { to, message } of replies) {
    const { term } = message;
    const { currentTerm: saved = null } = disk;
    check(to === candidate, 'reply-to-wrong-node', { node: me, candidate, to });
    check(term === state.currentTerm, 'reply-with-wrong-term', { node: me, to, term, current: state.currentTerm });
    check(saved !== null && saved >= term, 'term-not-saved', { node: me, term, saved });
  }
}

const named = ({ me }: Node, { candidateId, term }: RequestVote) => ({ node: me, candidate: candidateId, term });
