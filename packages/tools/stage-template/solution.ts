/** NN · My stage. */
import type { Address, Protocol } from '@weekend/protocol';

/** The four types of this protocol. */
export interface Types {
  /** `waitingFor`: the peers that have not replied yet. */
  State: { waitingFor: Address[] };
  Message: { kind: 'Ping' } | { kind: 'Pong' };
  Timer: 'retry';
  /** A node saves nothing to its disk. */
  Durable: Record<string, never>;
}

/** The functions that you write. */
export type Functions = Protocol<Types>;

export const myStage: Functions = {
  /** Runs when the node starts, and returns its state. */
  // step 1
  start(_me, peers, _saved, world) {
    // stub: ping each peer, and start the timer
    for (const peer of peers) world.send(peer, { kind: 'Ping' });
    world.setTimer('retry', 100);
    return { waitingFor: [...peers] };
  },

  /** Runs when a message arrives. */
  // step 1
  onMessage(state, from, message, world) {
    // stub: reply to a Ping, and record a Pong
    if (message.kind === 'Ping') world.send(from, { kind: 'Pong' });
    else state.waitingFor = state.waitingFor.filter((peer) => peer !== from);
  },

  /** Runs when the timer fires. */
  // step 2
  onTimer(state, _timer, world) {
    // stub: ping the peers that have not replied
    for (const peer of state.waitingFor) world.send(peer, { kind: 'Ping' });
    if (state.waitingFor.length > 0) world.setTimer('retry', 100);
  },
};
