/** Decides whether a message or a timer of another stage is harmless. */
import type { Millis } from '@weekend/protocol';
import { electionTimeout, type Message, type Raft, type State, type Term, termAt } from '@weekend/raft';
import type { Change } from './shared-fields.ts';

/**
 * A message can do harm if it confirms something, or if it describes the log wrongly. `ledTerm`: the term in which the node
 * led before the call, because a leader may send a last heartbeat and then step down.
 */
export function isHarmlessMessage(message: Message, state: State, ledTerm: Term | undefined): boolean {
  const { role, currentTerm, commitIndex, log } = state;
  switch (message.kind) {
    case 'AppendEntries':
      return (
        message.term === (role.kind === 'leader' ? currentTerm : ledTerm) &&
        message.leaderCommit <= commitIndex &&
        message.prevLogTerm === termAt(log, message.prevLogIndex) &&
        message.entries.every(({ term }, i) => term === termAt(log, message.prevLogIndex + 1 + i))
      );
    case 'AppendEntriesReply':
      return !message.success || message.matchIndex === 0;
    case 'RequestVoteReply':
      return !message.voteGranted;
    case 'Reply':
      return message.answer.kind === 'unknown';
    case 'RequestVote':
    case 'ConfirmLeaderReply':
    case 'InstallSnapshot':
      return false;
    default:
      return true;
  }
}

/** A timer never fires if it is stopped (`delay` is null), or if an outsider can restart it again and again. */
export function isHarmlessTimer(
  timer: Raft['Timer'],
  delay: Millis | null,
  { state, isCausedByOutsider }: Change,
  ledTerm: Term | undefined,
): boolean {
  const isLeader = state.role?.kind === 'leader';
  // The timers of a new leader start after the call.
  const stillLeads = isLeader && ledTerm === state.currentTerm;
  switch (timer) {
    case 'election':
      return isLeader || (delay !== null && !isCausedByOutsider);
    case 'heartbeat':
      return !stillLeads || delay === 0 || (delay !== null && delay < electionTimeout.min && !isCausedByOutsider);
    case 'confirm':
      // The timer calls a handler of stage 05 that the main path leaves unwritten.
      return delay === null && !stillLeads;
    case 'snapshot':
      return delay !== null;
    default:
      return timer satisfies never;
  }
}
