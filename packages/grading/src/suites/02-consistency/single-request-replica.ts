/** Limits a replica to one request per client, so that the explorer has a finite number of states. */
import type { Address, Protocol, Shape } from '@weekend/protocol';

export const singleRequestReplica = <S extends Shape>(node: Protocol<S>, clients: readonly Address[]): Protocol<S> => ({
  ...node,

  onMessage(state: S['State'] & SingleRequestState, from, message, world) {
    const { askers = [] } = state;
    if (askers.includes(from)) return undefined;
    if (clients.includes(from)) state.askers = [...askers, from];
    return node.onMessage(state, from, message, world);
  },
});

export interface SingleRequestState {
  askers?: readonly Address[];
}
