/**
 * The solution of this stage's main path: a correct file after step 2. `npm run stubs` generates it.
 * The further steps are solved in ../consistency.ts.
 */

import type {
  Causal,
  CausalState,
  Consistency,
  Key,
  PrimaryBackup,
  PrimaryState,
  SessionGet,
  SessionPut,
  Update,
  Value,
  VectorClock,
  Version,
} from '@weekend/consistency';
import type { Address, World } from '@weekend/protocol';
import { notWritten } from '@weekend/protocol';

export const consistency: Consistency = {
  newest(a, b) {
    if (a.time !== b.time) return a.time > b.time ? a : b;
    // With equal times and no common rule, two replicas could each keep their own version forever.
    return a.writer > b.writer ? a : b;
  },

  onEventualGet(state, client, get, world) {
    const { id, key } = get;
    world.send(client, { kind: 'Reply', id, value: state.entries[key]?.value ?? null });
  },

  onEventualPut(state, client, put, world) {
    const { id, key, value } = put;
    state.entries[key] = successor(state.entries[key], value, state.me, world.now);
    // The reply waits for no other replica, so a write succeeds during a partition. Other replicas are behind.
    world.send(client, { kind: 'Reply', id, value: null });
  },

  onGossipTimer(state, world) {
    // Each round sends all entries, so the next round makes up for a lost message.
    for (const peer of state.peers) world.send(peer, { kind: 'Gossip', entries: state.entries });
  },

  onGossip(state, _from, gossip, _world) {
    // Gossip can be old. If it replaced the entries without a comparison, it would undo newer writes.
    for (const [key, version] of Object.entries(gossip.entries)) merge(state.entries, key, version);
  },

  compareClocks: () => notWritten('compareClocks – compare two vector clocks'),
  mergeClocks: () => notWritten('mergeClocks – merge two vector clocks'),
  onCausalGet: () =>
    notWritten('onCausalGet – reply to a read when this replica has everything that the client has seen'),
  onCausalPut: () =>
    notWritten('onCausalPut – apply a write when this replica has everything that the client has seen'),
  onUpdate: () => notWritten('onUpdate – apply a write of another replica after the writes that it depends on'),
  onSequentialGet: () => notWritten('onSequentialGet – reply to a read from the copy of this replica'),
  onSequentialPut: () => notWritten('onSequentialPut – send the write to the sequencer, which gives it a number'),
  onForward: () => notWritten('onForward – give the write a number, and send it to all replicas'),
  onOrdered: () => notWritten('onOrdered – apply the numbered writes in order'),
  onPrimaryGet: () =>
    notWritten('onPrimaryGet – reply to a read if this replica is the primary, and refuse it otherwise'),
  onPrimaryPut: () => notWritten('onPrimaryPut – send a client’s write to the backup before you apply it'),
  onReplicate: () => notWritten('onReplicate – apply the writes of the primary in order, and confirm them'),
  onReplicated: () => notWritten('onReplicated – apply the writes that the backup has, and reply to their clients'),
  onView: () => notWritten('onView – accept the new roles, and finish the requests that wait for a dead replica'),
  strongestModel: () => notWritten('strongestModel – find the strongest consistency model that a history satisfies'),
  isLinearizable: () => notWritten('isLinearizable – check whether a history is linearizable'),
};

function successor(known: Version | undefined, value: Value, writer: Address, now: number): Version {
  // This replica's clock can be behind. With `now` alone, the new write could lose to the version it replaces.
  return { value, time: Math.max(now, (known?.time ?? 0) + 1), writer };
}

function merge(entries: Record<Key, Version>, key: Key, version: Version): void {
  const known = entries[key];
  entries[key] = known ? consistency.newest(known, version) : version;
}
