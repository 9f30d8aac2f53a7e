/** Adapts the properties of Figure 3 to the explorer, which checks them after each handler call. */
import type { Past, Invariant as Property, Raft } from '@weekend/raft';
import type { ExploredRule } from '../exhaustive.ts';
import { raftFailure } from './check.ts';

/** Only for properties that look at one node and the past. They do not receive the other nodes. */
export const property = ({ name, section, find }: Property): ExploredRule<Raft, Past> => ({
  name: `${name} (${section})`,
  check({ state }, past) {
    const violation = state && find(state, [], past);
    // Deletes the cached comparisons, because they would make equal states look different to the explorer.
    past.looked = {};
    return violation && raftFailure(violation);
  },
});
