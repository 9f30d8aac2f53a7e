/** Leaves out the sessions that were not used since the previous snapshot. */
import { changeRequest } from '../../mutant-helpers.ts';

export const snapshots = changeRequest(({ machine }, { snapshot }) => ({
  machine: { ...machine, sessions: machine.sessions.filter(({ usedAt }) => usedAt > (snapshot?.lastIndex ?? 0)) },
}));
