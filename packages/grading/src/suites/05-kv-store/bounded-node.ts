/**
 * A node with few possible events, so that the explorer can try all of them: each client sends one request, the node talks
 * to few others, and it never starts an election. Between two requests one second passes, so that no lease is valid.
 */
import { type Address, type Protocol, type World, withChanges } from '@weekend/protocol';
import type { Raft, State } from '@weekend/raft';

/** Returns a node that sends messages only to the nodes in `hears`, and accepts one request from each client. */
export const boundedNode = (node: Protocol<Raft>, hears: readonly Address[]): Protocol<Raft> => ({
  start: (me, peers, saved, world) => node.start(me, peers, saved, bounded(world, 0, hears)),

  onMessage(state: Bounding, from, message, world) {
    if (message.kind === 'Request') {
      if (state.askers?.includes(from)) return undefined;
      state.askers = [...(state.askers ?? []), from];
    }
    return node.onMessage(state, from, message, bounded(world, asked(state), hears));
  },

  onTimer: (state, timer, world) => node.onTimer(state, timer, bounded(world, asked(state), hears)),
});

interface Bounding extends State {
  /** The clients that sent a request to this node. The node's clock advances by one second for each request. */
  askers?: readonly Address[];
}

const asked = ({ askers = [] }: Bounding): number => askers.length;

const bounded = (world: World<Raft>, requests: number, hears: readonly Address[]): World<Raft> =>
  withChanges(world, {
    // The initial time, which is later than all events that led to the initial state.
    now: 10_000 + 1_000 * requests,
    send(to, message) {
      if (hears.includes(to)) world.send(to, message);
    },
    setTimer(timer, min, max) {
      if (timer !== 'election') world.setTimer(timer, min, max);
    },
  });
