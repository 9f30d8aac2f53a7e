/**
 * Safe. Source: ongardie/raftscope, raft.js. After each half of the shortest timeout, a candidate repeats its request to the nodes
 * that have not replied. It counts the last reply of each node. A newer term does not move a running deadline.
 */
import type { Address, Millis, World } from '@weekend/protocol';
import { type Candidate, type Election, electionTimeout, lastIndex, lastTerm, type Raft } from '@weekend/raft';
import { drawTimeout, withRestart } from '../../design-helpers.ts';
import { election as reference } from '../../election.ts';

/** `remaining`: the part of the election timeout that is left when the timer fires next. */
type Repeating = Candidate & { remaining?: Millis; deadline?: Millis; replied?: Address[] };

export const election: Election = {
  ...reference,

  onNewerTerm(state, term, world) {
    const { deadline } = state.role as Repeating;
    if (deadline !== undefined) world.setTimer('election', Math.max(0, Math.ceil(deadline - world.now)));
    reference.onNewerTerm(state, term, world);
  },

  onElectionTimeout(state, world) {
    const { me, log, currentTerm: term } = state;
    const role = state.role as Repeating;
    if (!role.remaining)
      return reference.onElectionTimeout(
        state,
        withRestart(world, () => wait(state.role as Repeating, drawTimeout(world), world)),
      );
    for (const peer of state.peers.filter((each) => !role.replied?.includes(each)))
      world.send(peer, {
        kind: 'RequestVote',
        term,
        candidateId: me,
        lastLogIndex: lastIndex(log),
        lastLogTerm: lastTerm(log),
      });
    wait(role, role.remaining, world);
  },

  onRequestVoteReply(state, from, message, world) {
    if (state.role.kind !== 'candidate' || message.term !== state.currentTerm) return;
    const role: Repeating = state.role;
    role.replied = [...new Set([...(role.replied ?? []), from])].sort();
    if (!message.voteGranted) role.votes = role.votes.filter((voter) => voter !== from);
    reference.onRequestVoteReply(state, from, message, world);
  },
};

/** Sets the timer to the next repetition, or to the end of the election if that is earlier. */
function wait(role: Repeating, timeout: Millis, world: World<Raft>): void {
  const delay = Math.min(timeout, electionTimeout.min / 2);
  role.deadline = world.now + timeout;
  role.remaining = timeout - delay;
  world.setTimer('election', delay);
}
