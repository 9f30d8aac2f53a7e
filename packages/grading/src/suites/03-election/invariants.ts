/**
 * Invariants of an election in addition to Figure 3. They are checked after every handler call and use only messages and
 * logs.
 */

import type { Address, Sent } from '@weekend/protocol';
import type { Message, Past, Raft, State, Term } from '@weekend/raft';
import type { CompletedTurn } from '@weekend/simulator';
import type { CheckFailed } from '../../check.ts';
import { endOf, isUpToDate } from '../raft/messages.ts';
import { failure } from './check.ts';

/** For each term, the candidate that each node voted for. */
export type Votes = Record<Term, Record<Address, Address>>;

/**
 * Checks the votes that nodes send. Does not detect the vote of a candidate for another candidate, or a second vote for the leader
 * of the term: the messages alone do not show whether these are mistakes.
 */
export function oneVoteATerm(
  voter: Address,
  sends: readonly Sent<Raft>[],
  votes: Votes,
  leaders: Past['leaders'],
): CheckFailed | undefined {
  for (const { to, message } of sends) {
    if (message.kind !== 'RequestVoteReply' || !message.voteGranted || leaders[message.term] === to) continue;
    const inTerm = (votes[message.term] ??= {});
    const earlier = (inTerm[voter] ??= to);
    if (earlier !== to) return failure('second-vote', { node: voter, term: message.term, first: earlier, second: to });
  }
  return undefined;
}

/**
 * §5.1: a node never sends a term that is older than the newest term it has sent (`sent`) or than the term of the message it
 * replies to. Does not detect a node that ignores a message and sends nothing.
 */
export function termsOnlyIncrease(
  { me: node, role }: State,
  { call, sends }: Pick<CompletedTurn<Raft>, 'call' | 'sends'>,
  sent: Record<Address, Term>,
): CheckFailed | undefined {
  const knowsLeader = role.kind === 'leader' || (role.kind === 'follower' && role.leader !== null);
  const received = call.kind === 'message' ? termOf(call.message) : undefined;
  for (const { message } of sends) {
    const term = termOf(message);
    // A refusal does no harm if it repeats the term of an old request, or keeps the term of a live leader (§6).
    const isRefusal = message.kind === 'RequestVoteReply' && !message.voteGranted;
    if (term === undefined || (isRefusal && (term === received || knowsLeader))) continue;
    const newer = Math.max(received ?? 0, sent[node] ?? 0);
    if (term < newer) return failure('term-decreased', { node, newer, term, kind: message.kind });
    sent[node] = term;
  }
  return undefined;
}

/** Returns the sender's term. Undefined for a PreVote, which contains a term that the sender has not started yet. */
const termOf = (message: Message): Term | undefined =>
  'term' in message && message.kind !== 'PreVote' && message.kind !== 'PreVoteReply' ? message.term : undefined;

/** §5.4.1: fails if the logs of half of the cluster are more up-to-date than the leader's. Does not count stopped nodes. */
export function electionRestriction(leader: State, others: () => readonly State[]): CheckFailed | undefined {
  if (leader.role.kind !== 'leader') return undefined;
  const clusterSize = leader.peers.length + 1;
  const ahead = others().filter((other) => !isUpToDate(endOf(leader.log), endOf(other.log)));
  if (ahead.length < clusterSize / 2) return undefined;
  const { me, currentTerm } = leader;
  return failure('outdated-leader', { node: me, term: currentTerm, ahead: ahead.map((other) => other.me) });
}
