/** Finds the move of a card's run in which the changed line matters. */
import { raftSlots } from '@weekend/grading/raft-slots';
import type { Stages } from '@weekend/raft';
import { replay } from '../game/game.ts';
import { boundHandlers, type RaftStage, withHandlers } from '../game/stages.ts';
import type { Found } from '../search/shorten.ts';

/**
 * Returns the index of the first move in which the original file alone prevents the harm. If later moves always repeat the
 * mistake, returns the last move from which the original file still prevents it. The two files act differently in that move.
 */
export function findDecidingMove(
  stage: RaftStage,
  changed: Stages,
  original: Stages,
  { setup, moves }: Omit<Found, 'harm'>,
): number {
  const [before, after] = [boundHandlers(changed[raftSlots[stage]]), boundHandlers(original[raftSlots[stage]])];
  const preventsHarm = (first: number, last: number): boolean => {
    let current = before;
    const handlers = Object.keys(before).map((name) => [name, (...args: unknown[]) => current[name]?.(...args)]);
    const game = replay(withHandlers(changed, stage, Object.fromEntries(handlers)), setup, []);
    for (const [i, move] of moves.entries()) {
      current = first <= i && i <= last ? after : before;
      game.play(move, i + 1);
    }
    return !game.isOver;
  };
  const single = moves.findIndex((_, i) => preventsHarm(i, i));
  if (single >= 0) return single;
  const latest = moves.findLastIndex((_, i) => preventsHarm(i, moves.length));
  return Math.max(0, latest);
}
