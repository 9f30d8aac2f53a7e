/**
 * Safe. Source: hashicorp/raft, raft.go, without Pre-Vote. Votes and heartbeats do not restart a follower's timer. They store the
 * time, and the follower checks this time whenever the timer fires. While it knows a leader, it refuses all other candidates and
 * keeps its term. A candidate or leader that steps down starts a new timer.
 */
import type { Millis, World } from '@weekend/protocol';
import { type Election, electionTimeout, type Raft, type State } from '@weekend/raft';
import { knownLeader, refuseVote, withRestart } from '../design-helpers.ts';
import { election as reference } from '../election.ts';

type WithContact = State & { contactAt?: Millis };

const restart = (world: World<Raft>): void => world.setTimer('election', electionTimeout.min, electionTimeout.max);

const storingContact = (state: WithContact, world: World<Raft>): World<Raft> =>
  withRestart(world, () => {
    state.contactAt = world.now;
  });

export const election: Election = {
  ...reference,

  disregards(state, from, _message, world) {
    const hasOtherLeader = (knownLeader(state) ?? from) !== from;
    if (hasOtherLeader) refuseVote(state, from, world);
    return hasOtherLeader;
  },

  onNewerTerm(state, term, world) {
    if (state.role.kind !== 'follower') restart(world);
    reference.onNewerTerm(state, term, storingContact(state, world));
  },

  onElectionTimeout(state: WithContact, world) {
    const hasContact = state.contactAt !== undefined && world.now - state.contactAt < electionTimeout.min;
    if (state.role.kind === 'follower' && hasContact) restart(world);
    else reference.onElectionTimeout(state, world);
  },

  onRequestVote(state, from, message, world) {
    const isRepeated = message.term === state.currentTerm && state.votedFor === from;
    if (isRepeated) world.send(from, { kind: 'RequestVoteReply', term: message.term, voteGranted: true });
    else reference.onRequestVote(state, from, message, storingContact(state, world));
  },

  onLeaderHeard(state, leader, term, world) {
    if (term === state.currentTerm && state.role.kind !== 'follower') restart(world);
    reference.onLeaderHeard(state, leader, term, storingContact(state, world));
  },
};
