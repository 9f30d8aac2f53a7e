/** Gives a leader a long log quickly. */
import type { State } from '@weekend/raft';
import { addedFields } from '@weekend/raft/receiver-role';
import { logOf } from './entries.ts';
import type { LeaderChecker } from './leader-checker.ts';

/** More calls of `onCommand` would take too long, because each of them may save or send the whole log. */
const maxCommands = 250;

/**
 * Appends `count` entries, of which only the first and the last go through `onCommand`. If `onCommand` changes data of its own, such
 * as a counter, it must see each entry. Such a stage gets at most `maxCommands` entries.
 */
export function fillLog(leader: LeaderChecker, count: number): void {
  const { state, disk } = leader.node;
  const before = formatOtherData(state);
  leader.asks();
  if (formatOtherData(state) === before)
    for (const log of [state.log, disk.log]) log?.push(...logOf(Array(count - 2).fill(state.currentTerm)));
  else for (let i = 2; i < Math.min(count, maxCommands); i++) leader.asks(`${i}`);
  leader.asks();
}

const formatOtherData = (state: State): string =>
  JSON.stringify({ ...state, role: addedFields(state.role), log: undefined, resultOfOnCommand: undefined });
