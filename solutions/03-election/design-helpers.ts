/** Parts that several designs share. A design (`design-*.ts`) follows the decisions of a real implementation. */
import { type Address, type Millis, type World, withChanges } from '@weekend/protocol';
import { type Election, electionTimeout, type Raft, type State } from '@weekend/raft';
import { election as reference } from './election.ts';

export function refuseVote({ currentTerm }: State, candidate: Address, world: World<Raft>): void {
  world.send(candidate, { kind: 'RequestVoteReply', term: currentTerm, voteGranted: false });
}

/** Returns the leader that the node knows, which may be the node itself. */
export const knownLeader = ({ me, role }: State): Address | null =>
  role.kind === 'leader' ? me : role.kind === 'follower' ? role.leader : null;

/** Returns a world that calls `restart` in place of `setTimer`. */
export const withRestart = (world: World<Raft>, restart: () => void): World<Raft> =>
  withChanges(world, { setTimer: restart });

const timeouts = Array.from({ length: 16 }, (_, i) => electionTimeout.min + i * 10);

/** Returns a random election timeout, for a design that stores it. */
export const drawTimeout = (world: World<Raft>): Millis => world.choose(timeouts);

export type WithTimeout = State & { timeout?: Millis };

/** Restarts the timer with a new random timeout, and stores this timeout. */
export function startNewTimeout(state: WithTimeout, world: World<Raft>): void {
  state.timeout = drawTimeout(world);
  world.setTimer('election', state.timeout);
}

const keepingTimeout = (state: WithTimeout, world: World<Raft>): World<Raft> =>
  withRestart(world, () => world.setTimer('election', (state.timeout ??= drawTimeout(world))));

/** Restarts the timer with a new timeout whenever the term or the role changes. Votes and heartbeats restart the same timeout. */
export const oneTimeoutPerTerm: Election = {
  ...reference,

  onNewerTerm(state, term, world) {
    reference.onNewerTerm(
      state,
      term,
      withRestart(world, () => {}),
    );
    startNewTimeout(state, world);
  },

  onElectionTimeout(state, world) {
    reference.onElectionTimeout(
      state,
      withRestart(world, () => startNewTimeout(state, world)),
    );
  },

  onRequestVote(state, from, message, world) {
    reference.onRequestVote(state, from, message, keepingTimeout(state, world));
  },

  onLeaderHeard(state: WithTimeout, leader, term, world) {
    if (state.role.kind === 'candidate' && term === state.currentTerm) delete state.timeout;
    reference.onLeaderHeard(state, leader, term, keepingTimeout(state, world));
  },
};
