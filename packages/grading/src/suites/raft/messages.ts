/** Short ways to write names and messages in scenarios: only the fields that matter there. */
import {
  type AppendEntries,
  type AppendEntriesReply,
  type Log,
  lastIndex,
  lastTerm,
  type Message,
  type PreVote,
  type PreVoteReply,
  type RequestVote,
  type RequestVoteReply,
} from '@weekend/raft';

/** Returns the names `n1`, `n2`, … */
export const names = (size: number): string[] => Array.from({ length: size }, (_, i) => `n${i + 1}`);

export const three = names(3);

/** The last entry of a candidate's log. */
export interface LogEnd {
  lastLogIndex: number;
  lastLogTerm: number;
}

export const endOf = (log: Log): LogEnd => ({ lastLogIndex: lastIndex(log), lastLogTerm: lastTerm(log) });

export const emptyLog: LogEnd = { lastLogIndex: 0, lastLogTerm: 0 };

/** In scenarios that are not about logs, the candidate has a longer log, so that no one refuses it because of its log. */
const oneEntry: LogEnd = { lastLogIndex: 1, lastLogTerm: 1 };

export function requestVote(term: number, candidateId: string, end = oneEntry): RequestVote {
  return { kind: 'RequestVote', term, candidateId, ...end };
}

export const vote = (term: number): RequestVoteReply => ({ kind: 'RequestVoteReply', term, voteGranted: true });

export const refusal = (term: number): RequestVoteReply => ({ kind: 'RequestVoteReply', term, voteGranted: false });

export function preVote(term: number, candidateId: string, end = emptyLog): PreVote {
  return { kind: 'PreVote', term, candidateId, ...end };
}

export const preVoteReply = (term: number, voteGranted: boolean): PreVoteReply => ({
  kind: 'PreVoteReply',
  term,
  voteGranted,
});

export const heartbeat = (term: number, leaderId: string): AppendEntries => ({
  kind: 'AppendEntries',
  term,
  leaderId,
  prevLogIndex: 0,
  prevLogTerm: 0,
  entries: [],
  leaderCommit: 0,
});

/**
 * Returns the reply of a follower with a newer term to an outdated leader: the simplest way to announce a newer term.
 */
export const heartbeatRefused = (term: number): AppendEntriesReply => ({
  kind: 'AppendEntriesReply',
  term,
  success: false,
  matchIndex: 0,
});

/** Returns the messages of one kind. */
export function ofKind<Kind extends Message['kind']>(
  kind: Kind,
  sent: readonly { to: string; message: Message }[],
): { to: string; message: Extract<Message, { kind: Kind }> }[] {
  return sent.filter(
    (each): each is { to: string; message: Extract<Message, { kind: Kind }> } => each.message.kind === kind,
  );
}

/** Returns whether the candidate's log is at least as up to date as the voter's, according to the definition in the paper. */
export function isUpToDate(candidate: LogEnd, voter: LogEnd): boolean {
  if (candidate.lastLogTerm !== voter.lastLogTerm) return candidate.lastLogTerm > voter.lastLogTerm;
  return candidate.lastLogIndex >= voter.lastLogIndex;
}

/** In a scenario of stage 04, a write of this value stands for a change of the members. */
export const memberChangeValue = 'members';
