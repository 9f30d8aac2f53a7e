/** Also commits an entry of an older term if all nodes store it. Every possible leader has this entry (§5.4.2). */
import { lastIndex } from '@weekend/raft';
import { changeCommits, countHolders, majority } from '../mutant-helpers.ts';

export const logReplication = changeCommits((state, leader) =>
  Math.max(
    countHolders(state, leader, majority(state)),
    Math.min(lastIndex(state.log), ...Object.values(leader.matchIndex)),
  ),
);
