/**
 * Lets containers leave their networks one at a time. A container leaves a network when it stops, is removed or is disconnected.
 * If two containers leave one network at the same moment, Docker 20.10 can deadlock: https://github.com/moby/moby/issues/46661
 */

let previous: Promise<unknown> = Promise.resolve();

/** Runs `leave` after all earlier calls have ended. `leave` must not resolve before its container has left the network. */
export function leaveInTurn<T>(leave: () => Promise<T>): Promise<T> {
  const result = previous.then(leave);
  // The caller receives the error. The next call must still run.
  previous = result.catch(() => {});
  return result;
}
