/** Reads the members again only if their version changes. But two leaders can append different members with one version. */
import type { Members, Membership, State } from '@weekend/raft';
import { membership as reference } from '../../membership.ts';

export const membership: Membership = {
  ...reference,

  members(state: State & { known?: Members }) {
    const latest = reference.members(state);
    if (state.known?.version !== latest.version)
      state.known = { ...latest, voters: [...latest.voters], learners: [...latest.learners] };
    return state.known;
  },
};
