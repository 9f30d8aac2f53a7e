/** Still names itself as the leader after it steps down (§5.1). */
import type { Election } from '@weekend/raft';
import { election as reference } from '../../election.ts';

export const election: Election = {
  ...reference,

  onNewerTerm(state, term, world) {
    const wasLeader = state.role.kind === 'leader';
    reference.onNewerTerm(state, term, world);
    if (wasLeader) state.role = { kind: 'follower', leader: state.me };
  },
};
