/** Heartbeats for the time in which a leader's disk is slow, so that the other nodes do not start an election. */
import type { Address } from '@weekend/protocol';
import { termAt } from '../log.ts';
import type { AppendEntries } from '../messages.ts';
import type { State } from '../state.ts';
import type { Index, Term } from '../term-and-index.ts';
import { matchIndexOf } from './message-size.ts';

/**
 * Returns a heartbeat for each follower. It is correct even if the leader has not finished its last save: the follower
 * already stores the entry at `prevLogIndex`, `leaderCommit` comes from the last saved state, and the leader saved its
 * term before it was elected.
 */
export function keepAlive(
  state: State,
  durable: Readonly<Record<string, unknown>> = {},
): { to: Address; message: AppendEntries }[] {
  if (state.role.kind !== 'leader') return [];
  return state.peers.map((to) => ({ to, message: heartbeatTo(state, to, Number(durable.commitIndex ?? 0)) }));
}

function heartbeatTo(state: State, to: Address, leaderCommit: Index): AppendEntries {
  const prevLogIndex = matchIndexOf(state, to);
  return {
    kind: 'AppendEntries',
    term: state.currentTerm,
    leaderId: state.me,
    prevLogIndex,
    prevLogTerm: termAt(state.log, prevLogIndex) as Term,
    entries: [],
    leaderCommit,
  };
}
