/** Compares an AppendEntries with the state of the leader that has sent it. */
import { type Address, findDifference } from '@weekend/protocol';
import { type AppendEntries, type Term, termAt } from '@weekend/raft';
import type { CheckFailed } from '../../check.ts';
import { failure } from './check.ts';
import { describeAppend, firstDifference } from './entries.ts';
import type { Node } from './test-nodes.ts';
import type { Sent } from './texts/leaders.en.ts';

/** A message that is on its way to a peer. */
export interface PendingMessage {
  to: Address;
  message: AppendEntries;
}

export function findWrongMessage(node: Node, leaderTerm: Term, sent: PendingMessage): CheckFailed | undefined {
  const { me, state, peers } = node;
  const { term, leaderId, prevLogIndex, prevLogTerm, entries, leaderCommit } = sent.message;
  const values = describeSent(node, leaderTerm, sent);
  const next = state.log.slice(prevLogIndex, prevLogIndex + entries.length);
  const expected = termAt(state.log, prevLogIndex) ?? null;
  if (!peers.includes(sent.to)) return failure('sent-to-no-peer', values);
  if (term !== leaderTerm || leaderId !== me) return failure('wrong-sender', values);
  if (prevLogIndex < 0 || prevLogTerm !== expected) return failure('wrong-previous-entry', { ...values, expected });
  if (findDifference(entries, next, 'entries') !== undefined) {
    const difference = firstDifference(entries, next, prevLogIndex);
    const copied = state.log.findLastIndex(
      (entry) => !findDifference(entry, entries[difference.index - prevLogIndex - 1], ''),
    );
    const { index, found, expected: original } = difference;
    const withNewTerm = { ...state.log[index - 1], term };
    if (copied < 0 && original && found === term && !findDifference(entries[index - prevLogIndex - 1], withNewTerm, ''))
      return failure('entry-with-new-term', { node: me, index, term: original, found });
    return failure('wrong-entries', { ...values, difference, copied: copied + 1 });
  }
  if (leaderCommit >= 0 && leaderCommit <= state.commitIndex) return undefined;
  return failure('wrong-leader-commit', { ...values, commit: state.commitIndex });
}

export const describeSent = ({ me }: Node, term: Term, { to, message }: PendingMessage): Sent => ({
  node: me,
  term,
  to,
  append: describeAppend(message),
});
