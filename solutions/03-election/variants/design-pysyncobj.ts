/**
 * Safe. Source: bakwc/PySyncObj, pysyncobj/syncobj.py. Never sends a refusal, and never repeats a vote. A leader that steps down
 * keeps the deadline of its own election, so it may start the next one at once.
 * Changed, because our nodes restart and our network repeats messages: saves its vote, and counts each voter once.
 */
import type { Millis, World } from '@weekend/protocol';
import { type Election, lastIndex, lastTerm, type Raft, type State } from '@weekend/raft';
import { drawTimeout, withRestart } from '../design-helpers.ts';
import { election as reference } from '../election.ts';

type WithDeadline = State & { deadline?: Millis };

export const election: Election = {
  ...reference,

  onNewerTerm(state: WithDeadline, term, world) {
    const resume = () => world.setTimer('election', Math.max(0, Math.ceil((state.deadline ?? 0) - world.now)));
    reference.onNewerTerm(state, term, withRestart(world, resume));
  },

  onElectionTimeout(state, world) {
    reference.onElectionTimeout(
      state,
      withRestart(world, () => startDeadline(state, world)),
    );
  },

  onRequestVote(state, from, message, world) {
    const isUpToDate = (message.lastLogTerm - lastTerm(state.log) || message.lastLogIndex - lastIndex(state.log)) >= 0;
    if (message.term === state.currentTerm && state.votedFor === null && isUpToDate)
      reference.onRequestVote(state, from, message, world);
  },
};

function startDeadline(state: WithDeadline, world: World<Raft>): void {
  const timeout = drawTimeout(world);
  state.deadline = world.now + timeout;
  world.setTimer('election', timeout);
}
