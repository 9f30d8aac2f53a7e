/** A follower takes `leaderCommit` only if the message confirms its log up to this index. Otherwise, it waits. */
import { changeReceives } from '../mutant-helpers.ts';

export const logReplication = changeReceives({
  commit: ({ leaderCommit, prevLogIndex, entries }, { commitIndex }) =>
    leaderCommit <= prevLogIndex + entries.length ? Math.max(commitIndex, leaderCommit) : commitIndex,
});
