/** Finds the move of a card's run in which the changed line matters. */
import { raftSlots } from '@weekend/grading/raft-slots';
import type { Stages } from '@weekend/raft';
import { replay } from '../game/game.ts';
import { boundHandlers, type RaftStage, withHandlers } from '../game/stages.ts';
import type { Found } from '../search/shorten.ts';

/**
 * Returns the index of the last move from which the original file still prevents the harm. One move later it cannot, so the
 * two files act differently in this move.
 */
export function findDecidingMove(
  stage: RaftStage,
  changed: Stages,
  original: Stages,
  { setup, moves }: Omit<Found, 'harm'>,
): number {
  const [before, after] = [boundHandlers(changed[raftSlots[stage]]), boundHandlers(original[raftSlots[stage]])];
  const preventsHarm = (first: number): boolean => {
    let current = before;
    const handlers = Object.keys(before).map((name) => [name, (...args: unknown[]) => current[name]?.(...args)]);
    const game = replay(withHandlers(changed, stage, Object.fromEntries(handlers)), setup, []);
    for (const [i, move] of moves.entries()) {
      if (i === first) current = after;
      game.play(move, i + 1);
    }
    return !game.isOver;
  };
  return Math.max(
    0,
    moves.findLastIndex((_, i) => preventsHarm(i)),
  );
}
