/** Stops a run that only explains a failure. With a mistake, another version of a run can be many times longer. */
import type { Shape } from '@weekend/protocol';
import type { Options } from '@weekend/simulator';

export class RunTooLong extends Error {}

/** Returns the options of a run that throws `RunTooLong` after `maxTurns` handler calls. */
export const limitTurns = <S extends Shape>(options: Options<S>, maxTurns: number): Options<S> => ({
  ...options,
  afterTurn(node, sim, turn) {
    if (sim.turns > maxTurns) throw new RunTooLong();
    return options.afterTurn?.(node, sim, turn);
  },
});
