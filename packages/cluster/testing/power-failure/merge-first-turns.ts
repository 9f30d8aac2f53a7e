/**
 * Changes how the only voter of a cluster becomes leader: in the same handler call, it also appends the requests that
 * waited for a leader, and sends all new entries. A student's stage may do this, so no acknowledged write may be lost
 * in this case either.
 */
import type { Address, Protocol } from '@weekend/protocol';
import { entriesAfter, type Raft, type Request, type Term, termAt } from '@weekend/raft';

export function mergeFirstTurns(protocol: Protocol<Raft>, followers: readonly Address[]): Protocol<Raft> {
  let queuedRequests: { from: Address; request: Request }[] = [];
  return {
    ...protocol,

    start(me, peers, saved, world) {
      queuedRequests = [];
      return protocol.start(me, peers, saved, world);
    },

    onMessage(state, from, message, world) {
      if (message.kind !== 'Request' || state.role.kind === 'leader')
        return protocol.onMessage(state, from, message, world);
      queuedRequests.push({ from, request: message });
      return undefined;
    },

    onTimer(state, timer, world) {
      const prevLogIndex = state.log.length;
      protocol.onTimer(state, timer, world);
      if (timer !== 'election' || state.role.kind !== 'leader') return undefined;
      for (const { from, request } of queuedRequests.splice(0)) protocol.onMessage(state, from, request, world);
      for (const follower of followers)
        world.send(follower, {
          kind: 'AppendEntries',
          term: state.currentTerm,
          leaderId: state.me,
          prevLogIndex,
          prevLogTerm: termAt(state.log, prevLogIndex) as Term,
          entries: entriesAfter(state.log, prevLogIndex),
          leaderCommit: state.commitIndex,
        });
      return undefined;
    },
  };
}
