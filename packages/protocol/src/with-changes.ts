/** Wraps a `World`, so that its caller can observe or change what a handler does. */
import type { Shape, World } from './contract.ts';

/** Returns a `World` that has the members in `changes`, and forwards all other calls to `world`. */
export const withChanges = <S extends Shape>(world: World<S>, changes: Partial<World<NoInfer<S>>>): World<S> => ({
  now: changes.now ?? world.now,
  save: changes.save ?? ((saved) => world.save(saved)),
  send: changes.send ?? ((to, message) => world.send(to, message)),
  setTimer: changes.setTimer ?? ((timer, min, max) => world.setTimer(timer, min, max)),
  clearTimer: changes.clearTimer ?? ((timer) => world.clearTimer(timer)),
  choose: changes.choose ?? ((options) => world.choose(options)),
});
