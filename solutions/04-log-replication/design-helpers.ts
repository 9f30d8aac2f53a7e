/** Parts that several designs share. A design (`design-*.ts`) follows the decisions of a real implementation. */
import type { Address, World } from '@weekend/protocol';
import {
  type AppendEntries,
  type AppendEntriesReply,
  entriesAfter,
  type Index,
  type Raft,
  type State,
  termAt,
} from '@weekend/raft';

/** Returns a message with at most `limit` entries after `prevLogIndex`. */
export const createAppend = (state: State, prevLogIndex: Index, limit?: number): AppendEntries => ({
  kind: 'AppendEntries',
  term: state.currentTerm,
  leaderId: state.me,
  prevLogIndex,
  prevLogTerm: termAt(state.log, prevLogIndex) ?? 0,
  entries: limit === 0 ? [] : entriesAfter(state.log, prevLogIndex, limit),
  leaderCommit: state.commitIndex,
});

/** Returns whether a follower must accept the message. */
export const isAcceptable = ({ currentTerm, log }: State, message: AppendEntries): boolean =>
  message.term === currentTerm && termAt(log, message.prevLogIndex) === message.prevLogTerm;

/** The fields that a design adds to a refusal. They are missing if the follower runs another design. */
interface Hint {
  /** The `prevLogIndex` of the refused message. */
  refusedIndex?: Index;
  /** The highest index at which the logs may match, and the follower's term there. */
  hintIndex?: Index;
  hintTerm?: number;
}

export type HintedReply = AppendEntriesReply & Hint;

export function refuse({ currentTerm: term }: State, leader: Address, hint: Hint, world: World<Raft>): undefined {
  world.send(leader, { kind: 'AppendEntriesReply', term, success: false, matchIndex: 0, ...hint });
}
