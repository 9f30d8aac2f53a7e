/** Does not start the timer again, so a node waits forever if its retry is lost too. */
import { type Functions, myStage as reference } from './solution.ts';

export const myStage: Functions = {
  ...reference,
  onTimer(state, _timer, world) {
    for (const peer of state.waitingFor) world.send(peer, { kind: 'Ping' });
  },
};
