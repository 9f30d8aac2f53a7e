/** Votes for a candidate that is missing only the no-op after a write. That no-op may be committed (§5.4.1). */
import type { Election } from '@weekend/raft';
import { election as reference } from '../../election.ts';

export const election: Election = {
  ...reference,

  onRequestVote(state, from, message, world) {
    const endsWithNoOp = state.log.at(-1)?.command.kind === 'no-op' && state.log.at(-2)?.command.kind === 'write';
    reference.onRequestVote(
      state,
      from,
      { ...message, lastLogIndex: message.lastLogIndex + Number(endsWithNoOp) },
      world,
    );
  },
};
