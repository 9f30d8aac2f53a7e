/** Gives a leader a long log quickly. */
import { logOf } from './entries.ts';
import type { LeaderChecker } from './leader-checker.ts';

/** Appends `count` entries. The last one is a no-op that goes through `onCommand`, because a stage may note the end of its log there. */
export function fillLog(leader: LeaderChecker, count: number): void {
  const { state, disk } = leader.node;
  for (const log of [state.log, disk.log]) log?.push(...logOf(Array(count - 1).fill(state.currentTerm)));
  leader.asks();
}
