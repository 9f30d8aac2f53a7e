/** Requests a vote from a node and checks the reply. A node may also refuse by not replying. */
import type { Address, TraceEvent } from '@weekend/protocol';
import { electionTimeout, type Raft, type RequestVote, type Term } from '@weekend/raft';
import { endOf, isUpToDate, ofKind } from '../raft/messages.ts';
import { check, failure } from './check.ts';
import { eventsOf, fitRequest, isLeader, type Node } from './test-nodes.ts';
import type { Logs, WhyGrant, WhyRefuse } from './texts/votes.en.ts';

export function checkVoteGranted(node: Node, planned: RequestVote): void {
  const request = fitRequest(node, planned);
  const replies = requestFrom(node, request);
  if (replies.some(({ voteGranted }) => voteGranted)) return;
  const reply = replies.length > 0 ? 'refused' : 'none';
  const reason = whyGrant(node, request);
  check(reason.kind !== 'same-candidate', 'repeated-request-refused', named(node, request));
  if (reason.kind !== 'no-vote-yet') return;
  checkDidNotWinAlone(node);
  const refused = findRefusedVote(node, request);
  throw failure('vote-not-granted', { ...named(node, request), reply, reason, ...(refused && { refused }) });
}

/** A leader may ignore a request (§6). But if the node leads without any reply to its own requests, its majority is wrong. */
function checkDidNotWinAlone(node: Node): void {
  const [events, term, size] = [eventsOf(node), node.state.currentTerm, node.peers.length + 1];
  const timeout = events.findLast(({ kind }) => kind === 'timer');
  const hasReply = events.some((event) => event.kind === 'deliver' && event.message.kind === 'RequestVoteReply');
  if (!isLeader(node) || !timeout || hasReply || size === 1) return;
  const needed = Math.floor(size / 2) + 1;
  throw failure('leader-too-early', { node: node.me, term, votes: 1, size, needed }).at(timeout);
}

/** Returns another candidate that the node has refused in this term, although its `votedFor` names this candidate. */
function findRefusedVote(node: Node, { term, candidateId }: RequestVote): Address | undefined {
  const { votedFor } = node.state;
  const isRefusal = (event: TraceEvent<Raft>): boolean =>
    event.kind === 'send' &&
    event.to === votedFor &&
    event.message.kind === 'RequestVoteReply' &&
    event.message.term === term &&
    !event.message.voteGranted;
  return votedFor && votedFor !== candidateId && eventsOf(node).some(isRefusal) ? votedFor : undefined;
}

export function checkVoteRefused(node: Node, planned: RequestVote): void {
  const request = fitRequest(node, planned);
  const grants = requestFrom(node, request).map(({ voteGranted }) => voteGranted);
  const id = grants.includes(false) ? 'two-replies' : 'vote-granted';
  if (grants.includes(true)) throw failure(id, { ...named(node, request), reason: whyRefuse(node, request) });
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

/** The reasons come from the messages of the scenario, because the student's `votedFor` and `currentTerm` may be wrong. */
function whyGrant(node: Node, request: RequestVote): WhyGrant {
  if (firstVote(node, request.term)?.votedFor === request.candidateId) return { kind: 'same-candidate' };
  const logsMatter = node.state.log.length > 0 || request.lastLogIndex === 0;
  return { kind: 'no-vote-yet', ...(logsMatter && { logs: logsOf(node, request) }) };
}

function whyRefuse(node: Node, request: RequestVote): WhyRefuse {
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
