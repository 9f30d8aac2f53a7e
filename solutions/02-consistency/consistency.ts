/**
 * 02 · Consistency.
 *
 * Each handler changes `state` directly, uses `world` for everything else, and returns nothing. The other functions
 * return a result and change nothing.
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
import * as judges from './checkers.ts';

export const consistency: Consistency = {
  // —— eventual: each replica replies at once and regularly sends its data to the others ——

  // step 1
  /**
   * Returns the version that wins: the one with the higher `time`. If the times are equal, all replicas must choose
   * the same version: compare `writer`, for example.
   */
  newest(a, b) {
    // stub: choose the newer of two versions
    if (a.time !== b.time) return a.time > b.time ? a : b;
    // why: With equal times and no common rule, two replicas could each keep their own version forever.
    return a.writer > b.writer ? a : b;
  },

  // step 1
  /** A client reads. Reply from this replica's own copy, or with null if there is no value. */
  onEventualGet(state, client, get, world) {
    // stub: reply to a read without waiting for another replica
    const { id, key } = get;
    world.send(client, { kind: 'Reply', id, value: state.entries[key]?.value ?? null });
  },

  // step 1
  /** A client writes. The new version is newer than the one of this replica, whatever the clock shows. Reply at once. */
  onEventualPut(state, client, put, world) {
    // stub: store a value, and reply without waiting for another replica
    const { id, key, value } = put;
    state.entries[key] = successor(state.entries[key], value, state.me, world.now);
    // why: The reply waits for no other replica, so a write succeeds during a partition. Other replicas are behind.
    world.send(client, { kind: 'Reply', id, value: null });
  },

  // step 2
  /** Called every 100 ms. Send this replica's data to the others. */
  onGossipTimer(state, world) {
    // stub: send the data of this replica to the other replicas
    // why: Each round sends all entries, so the next round makes up for a lost message.
    for (const peer of state.peers) world.send(peer, { kind: 'Gossip', entries: state.entries });
  },

  // step 2
  /** Another replica has sent its data, which may be old. */
  onGossip(state, _from, gossip, _world) {
    // stub: merge the data that another replica sent
    // why: Gossip can be old. If it replaced the entries without a comparison, it would undo newer writes.
    for (const [key, version] of Object.entries(gossip.entries)) merge(state.entries, key, version);
  },

  // —— causal: clients that see an effect also see its causes ——

  /** Returns whether `a` happened before `b`, after it, whether they are equal, or whether they are concurrent. */
  compareClocks(a, b) {
    // stub: compare two vector clocks
    const [someLess, someMore] = [!covers(a, b), !covers(b, a)];
    if (someLess && someMore) return 'concurrent';
    if (someLess) return 'before';
    return someMore ? 'after' : 'equal';
  },

  /** Returns a new clock that contains everything that `a` and `b` know. Do not change `a` and `b`. */
  mergeClocks(a, b) {
    // stub: merge two vector clocks
    const merged = { ...a };
    for (const [replica, count] of Object.entries(b)) merged[replica] = Math.max(merged[replica] ?? 0, count);
    return merged;
  },

  /** A client reads. It has seen everything up to `get.after`. If this replica has not, the client must wait. */
  onCausalGet(state, client, get, world) {
    // stub: reply to a read when this replica has everything that the client has seen
    serveOrWait(state, client, get, world);
  },

  /**
   * A client writes. It has seen everything up to `put.after`. Number the write, apply it, send it to the other replicas, and
   * reply.
   */
  onCausalPut(state, client, put, world) {
    // stub: apply a write when this replica has everything that the client has seen
    serveOrWait(state, client, put, world);
  },

  /** A write of another replica arrived: in order, too early, or repeated. Can a waiting request continue now? */
  onUpdate(state, _from, update, world) {
    // stub: apply a write of another replica after the writes that it depends on
    state.early.push(update);
    for (let next = takeReady(state); next; next = takeReady(state)) {
      state.applied[next.version.writer] = countOf(next.clock, next.version.writer);
      merge(state.entries, next.key, next.version);
    }
    state.early = state.early.filter((early) => !isKnown(early, state));
    const waiting = state.waiting;
    state.waiting = [];
    for (const { client, request } of waiting) serveOrWait(state, client, request, world);
  },

  // —— sequential: one replica numbers all writes ——

  /** A client reads. Reply at once from this replica's own copy. */
  onSequentialGet(state, client, get, world) {
    // stub: reply to a read from the copy of this replica
    const { id, key } = get;
    world.send(client, { kind: 'Reply', id, value: state.values[key] ?? null });
  },

  /** A client writes. Let the sequencer number the write, and reply when it was applied here. */
  onSequentialPut(state, client, put, world) {
    // stub: send the write to the sequencer, which gives it a number
    const { id, key, value } = put;
    world.send(state.sequencer, { kind: 'Forward', write: { client, id, key, value, replica: state.me } });
  },

  /**
   * Sequencer only: a replica asks for a number, perhaps repeatedly. Send the numbered write to all replicas, including this one.
   */
  onForward(state, _from, forward, world) {
    // stub: give the write a number, and send it to all replicas
    const { write } = forward;
    if (state.ordered.some(({ client, id }) => client === write.client && id === write.id)) return;
    const number = state.ordered.push(write);
    for (const replica of [state.me, ...state.peers]) world.send(replica, { kind: 'Ordered', number, write });
  },

  /** A numbered write arrived: the next one, one that is too early, or a repeated one. */
  onOrdered(state, _from, ordered, world) {
    // stub: apply the numbered writes in order
    state.early.push(ordered);
    for (let next = takeNext(state); next; next = takeNext(state)) {
      const { client, id, key, value, replica } = next.write;
      state.values[key] = value;
      state.applied = next.number;
      if (replica === state.me) world.send(client, { kind: 'Reply', id, value: null });
    }
  },

  // —— linearizable: everything goes through the primary ——

  /**
   * A client reads. All replicas except the primary reply with Refused. The primary returns only values that its backup
   * has too.
   */
  onPrimaryGet(state, client, get, world) {
    // stub: reply to a read if this replica is the primary, and refuse it otherwise
    const { id, key } = get;
    if (state.view.primary !== state.me) world.send(client, { kind: 'Refused', id });
    else world.send(client, { kind: 'Reply', id, value: state.values[key] ?? null });
  },

  /** A client writes. The primary sends the write to its backup and does not apply it yet. Without a backup it does not wait. */
  onPrimaryPut(state, client, put, world) {
    // stub: send a client’s write to the backup before you apply it
    const { me, view } = state;
    if (view.primary !== me) {
      world.send(client, { kind: 'Refused', id: put.id });
      return;
    }
    const number = state.applied + state.pending.length + 1;
    state.pending.push({ number, client, put });
    if (view.backup === null) commit(state, number, world);
    else world.send(view.backup, { kind: 'Replicate', view: view.number, number, key: put.key, value: put.value });
  },

  /**
   * Backup only: a write arrived from the primary of the view with the number `replicate.view`. Apply writes in order,
   * and reply with the number of the last applied write.
   */
  onReplicate(state, from, replicate, world) {
    // stub: apply the writes of the primary in order, and confirm them
    if (replicate.view !== state.view.number || state.view.backup !== state.me) return;
    state.early.push(replicate);
    for (let next = takeNext(state); next; next = takeNext(state)) {
      state.values[next.key] = next.value;
      state.applied = next.number;
    }
    world.send(from, { kind: 'Replicated', view: state.view.number, number: state.applied });
  },

  /** Primary only: the backup has all writes up to `replicated.number`. Apply them and reply to their clients. */
  onReplicated(state, _from, replicated, world) {
    // stub: apply the writes that the backup has, and reply to their clients
    const { view, number } = replicated;
    if (view === state.view.number) commit(state, number, world);
  },

  /** A replica has died, and the operator announces the new roles. Is a request still waiting for the dead replica? */
  onView(state, view, world) {
    // stub: accept the new roles, and finish the requests that wait for a dead replica
    if (view.number <= state.view.number) return;
    state.view = view;
    if (view.primary === state.me && view.backup === null) commit(state, Number.POSITIVE_INFINITY, world);
  },

  // —— checking histories ——

  /**
   * Returns the strongest model that this history of one register satisfies: 'linearizable', 'sequential' or 'causal'.
   * If it satisfies none, returns 'eventual'. It has at most seven reads and writes, all `ok`, and no value is written twice.
   */
  strongestModel(history) {
    // stub: find the strongest consistency model that a history satisfies
    return judges.strongestModel(history);
  },

  /**
   * Returns whether this history of one register is linearizable. It can also contain `cas`, failed operations, unknown outcomes
   * and equal values.
   */
  isLinearizable(history) {
    // stub: check whether a history is linearizable
    return judges.isLinearizable(history);
  },
};

/**
 * Returns a version that is newer than the replica's current one, whatever the clock shows. Otherwise, the write would
 * be lost on its own replica.
 */
function successor(known: Version | undefined, value: Value, writer: Address, now: number): Version {
  // why: This replica's clock can be behind. With `now` alone, the new write could lose to the version it replaces.
  return { value, time: Math.max(now, (known?.time ?? 0) + 1), writer };
}

function merge(entries: Record<Key, Version>, key: Key, version: Version): void {
  const known = entries[key];
  entries[key] = known ? consistency.newest(known, version) : version;
}

const countOf = (clock: VectorClock, replica: Address): number => clock[replica] ?? 0;

const covers = (clock: VectorClock, other: VectorClock): boolean =>
  Object.keys(other).every((replica) => countOf(clock, replica) >= countOf(other, replica));

function serveOrWait(
  state: CausalState,
  client: Address,
  request: SessionGet | SessionPut,
  world: World<Causal>,
): undefined {
  if (covers(state.applied, request.after)) serve(state, client, request, world);
  else state.waiting.push({ client, request });
}

function serve(state: CausalState, client: Address, request: SessionGet | SessionPut, world: World<Causal>): void {
  const { me, peers, entries, applied } = state;
  const { kind, id, key } = request;
  if (kind === 'Get') {
    world.send(client, { kind: 'Reply', id, value: entries[key]?.value ?? null, after: applied });
    return;
  }
  applied[me] = countOf(applied, me) + 1;
  const version = successor(entries[key], request.value, me, world.now);
  entries[key] = version;
  for (const peer of peers) world.send(peer, { kind: 'Update', key, version, clock: applied });
  world.send(client, { kind: 'Reply', id, value: null, after: applied });
}

const isKnown = ({ version, clock }: Update, { applied }: CausalState): boolean =>
  countOf(clock, version.writer) <= countOf(applied, version.writer);

/**
 * Removes and returns an update that can be applied now, because this replica has applied all updates that it depends
 * on.
 */
function takeReady(state: CausalState): Update | undefined {
  const { applied, early } = state;
  const at = early.findIndex(({ version: { writer }, clock }) => {
    const isNext = countOf(clock, writer) === countOf(applied, writer) + 1;
    return isNext && covers({ ...applied, [writer]: countOf(clock, writer) }, clock);
  });
  return at < 0 ? undefined : early.splice(at, 1)[0];
}

/** Removes and returns the write with the next number. Also removes those that were already applied. */
function takeNext<T extends { number: number }>(state: { applied: number; early: T[] }): T | undefined {
  const next = state.early.find(({ number }) => number === state.applied + 1);
  const isEarly = ({ number }: T): boolean => number > state.applied + (next ? 1 : 0);
  state.early = state.early.filter(isEarly);
  return next;
}

/** Applies the writes up to this number, because the backup has them now. Clients must not see them earlier. */
function commit(state: PrimaryState, upTo: number, world: World<PrimaryBackup>): void {
  while (state.pending[0] && state.pending[0].number <= upTo) {
    const { number, client, put } = state.pending.shift() as PrimaryState['pending'][0];
    state.values[put.key] = put.value;
    state.applied = number;
    world.send(client, { kind: 'Reply', id: put.id, value: null });
  }
}
