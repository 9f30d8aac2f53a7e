/** Helpers for the mutants and variants: copies of the handlers' `world` in which some functions are replaced. */
import { type Shape, type World, withChanges } from '@weekend/protocol';

export { withChanges };

/**
 * Returns a copy of `world` that passes each message to `change` and sends the result. Sends nothing if `change`
 * returns `undefined`.
 */
export const changeSends = <S extends Shape>(
  world: World<S>,
  change: (message: S['Message'], to: string) => S['Message'] | undefined,
): World<S> =>
  withChanges(world, {
    send(to, message) {
      const changed = change(message, to);
      if (changed !== undefined) world.send(to, changed);
    },
  });
