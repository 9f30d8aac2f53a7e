/**
 * 05 · The key-value store (§8).
 *
 * Each handler changes `state` directly, uses `world` for everything else, and returns nothing. The data of this stage is in
 * `state.kv`.
 */
import type { Address, World } from '@weekend/protocol';
import {
  type Answer,
  type Command,
  electionTimeout,
  heartbeatInterval,
  type Index,
  type KeyValue,
  lastIndex,
  type Pair,
  type Raft,
  type Read,
  type RequestId,
  type State,
  type StateMachine,
  sorted,
  termAt,
  type Write,
} from '@weekend/raft';

/** The approximate maximum number of sessions, and of deletions, in the state machine. Without a limit, it would grow forever. */
const mostKept = 10_000;

/** The number of entries after which the state machine removes old sessions and deletions. */
const cleaningInterval = 1_000;

export const kvStore: KeyValue = {
  /** Steps 1, 2 and 4. §8. A client sent a read or a write. This node can have any role. On a leader, `propose` appends a command to the log. */
  onRequest(state, from, request, world, propose) {
    // stub: propose the write of a client
    const { id, ask } = request;
    switch (ask.kind) {
      case 'get':
      case 'list':
        onRead(state, from, id, ask, world);
        return;
      case 'put':
      case 'delete':
      case 'delete-tree': {
        const index = propose({ kind: 'write', id, write: ask });
        if (index === null) reply(world, from, id, { kind: 'not-leader', leader: leaderOf(state) });
        else state.kv.writes.push({ index, term: state.currentTerm, from, id });
        return;
      }
      default:
        ask satisfies never;
    }
  },

  /** Steps 1 to 4. §5.3, §8. The entry at `index` is committed. Called in log order. */
  apply(state, entry, index, world) {
    // stub: apply a committed entry to the key-value store
    const { term, command } = entry;
    const answer = applyTo(state.kv.machine, command, index);
    const [waiting] = state.kv.writes;
    if (waiting?.index === index) {
      state.kv.writes.shift();
      // Another leader may have replaced the proposed entry at this index. Then the terms differ.
      const isTheirs = waiting.term === term && answer !== null;
      reply(world, waiting.from, waiting.id, isTheirs ? answer : { kind: 'unknown' });
    }
    answerReads(state, world);
  },

  /** Step 4. §8. This node won an election. */
  onElected(_state, _world, propose) {
    // stub: commit the entries of earlier leaders
    // §8: only an entry of its own term shows a leader which of the older ones are committed.
    propose({ kind: 'no-op' });
  },

  /** Step 5. This node is no longer the leader. Which clients still wait for a reply? */
  onDeposed(state, world) {
    // stub: reply to the clients that still wait
    const { kv } = state;
    for (const { from, id } of kv.writes) reply(world, from, id, { kind: 'unknown' });
    for (const { from, id } of kv.reads) reply(world, from, id, { kind: 'not-leader', leader: null });
    Object.assign(kv, { writes: [], reads: [], confirmedBy: [], confirmed: kv.round, leaseUntil: 0 });
    world.clearTimer('confirm');
  },

  /** Step 11. §8. The node `from` considers itself the leader, and asks this node for a confirmation. */
  onConfirmLeader(state, from, message, world) {
    // stub: reply to a leader that asks for a confirmation
    const { term, round } = message;
    // The sender may have restarted and won the current term. It could count the reply for a new round with the same number.
    if (term < state.currentTerm) return;
    world.send(from, { kind: 'ConfirmLeaderReply', term, round });
  },

  /** Step 11. §8. A reply to a ConfirmLeader arrived. It can be late, or a repetition. */
  onConfirmLeaderReply(state, from, message, world) {
    // stub: count the confirmations, and reply to the waiting reads
    const { term, round } = message;
    const { kv } = state;
    if (state.role.kind !== 'leader' || term !== state.currentTerm || round !== kv.round) return;
    if (!kv.confirmedBy.includes(from)) kv.confirmedBy.push(from);
    noticeMajority(state, world);
  },

  /** Step 11. The timer `confirm` fired. Only this stage uses it. */
  onConfirmTimeout(state, world) {
    // stub: ask the other nodes whether this node is still the leader
    const { kv } = state;
    if (state.role.kind !== 'leader') return;
    if (kv.confirmed === kv.round) {
      kv.round += 1;
      kv.roundBegan = world.now;
      kv.confirmedBy = [];
    }
    for (const peer of state.peers)
      world.send(peer, { kind: 'ConfirmLeader', term: state.currentTerm, round: kv.round });
    // Repeats the request, because a message can be lost.
    world.setTimer('confirm', heartbeatInterval);
    noticeMajority(state, world);
  },
};

function onRead(state: State, from: Address, id: RequestId, read: Read, world: World<Raft>): void {
  const { kv } = state;
  const leads = state.role.kind === 'leader';
  const knowsCommitted = termAt(state.log, state.commitIndex) === state.currentTerm;
  const leased = leads && knowsCommitted && world.now < kv.leaseUntil;
  if (read.mode === 'stale' || (read.mode === 'default' && leased)) answerRead(state, from, id, read, world);
  else if (!leads) reply(world, from, id, { kind: 'not-leader', leader: leaderOf(state) });
  else {
    const readIndex = knowsCommitted ? state.commitIndex : lastIndex(state.log);
    // The current round began before this read arrived, so the read has to wait for the next one.
    kv.reads.push({ from, id, read, round: kv.round + 1, readIndex });
    if (kv.confirmed === kv.round) world.setTimer('confirm', 0);
  }
}

/** §8: if a majority has replied, this leader had not been replaced when it sent the request. */
function noticeMajority(state: State, world: World<Raft>): void {
  const { kv } = state;
  const clusterSize = state.peers.length + 1;
  if (kv.confirmed === kv.round || kv.confirmedBy.length + 1 <= clusterSize / 2) return;
  kv.confirmed = kv.round;
  // The lease is safe only with packages/raft/src/runtime/lease.ts: a node that has confirmed a leader grants no vote during the lease.
  kv.leaseUntil = kv.roundBegan + electionTimeout.min;
  world.clearTimer('confirm');
  answerReads(state, world);
  if (kv.reads.some(({ round }) => round > kv.confirmed)) world.setTimer('confirm', 0);
}

/** Replies to the reads whose round is confirmed and whose index is applied, in the order in which they arrived. */
function answerReads(state: State, world: World<Raft>): void {
  const { kv } = state;
  for (let next = kv.reads[0]; next !== undefined; next = kv.reads[0]) {
    if (next.round > kv.confirmed || next.readIndex > state.lastApplied) return;
    kv.reads.shift();
    answerRead(state, next.from, next.id, next.read, world);
  }
}

function answerRead(state: State, from: Address, id: RequestId, read: Read, world: World<Raft>): void {
  const heardAgo = state.lastContact === null ? null : world.now - state.lastContact;
  reply(world, from, id, {
    kind: 'read',
    ...look(state.kv.machine, read),
    knownLeader: leaderOf(state) !== null,
    lastContact: state.role.kind === 'leader' ? 0 : heardAgo,
  });
}

function reply(world: World<Raft>, to: Address, id: RequestId, answer: Answer): void {
  world.send(to, { kind: 'Reply', id, answer });
}

function leaderOf(state: State): Address | null {
  if (state.role.kind === 'leader') return state.me;
  return state.role.kind === 'follower' ? state.role.leader : null;
}

// —— The replicated state machine: the result of a command depends only on this command and the earlier ones ——

function applyTo(machine: StateMachine, command: Command, index: Index): Answer | null {
  if (index % cleaningInterval === 0) forget(machine);
  if (command.kind === 'no-op') return null;
  const { session: key, seq } = command.id;
  if (key === null) return write(machine, command.write, index);
  const session = sorted.find(machine.sessions, key);
  if (session?.seq === seq) return session.answer;
  const isOld = session ? seq < session.seq : seq > 1;
  if (isOld) return { kind: 'expired' };
  const answer = write(machine, command.write, index);
  sorted.put(machine.sessions, { key, seq, answer, usedAt: index });
  return answer;
}

function write(machine: StateMachine, asked: Write, index: Index): Answer {
  const done = asked.kind === 'delete-tree' || holds(machine, asked);
  const changes = done && change(machine, asked, index);
  if (changes) machine.changedAt = index;
  return { kind: 'written', done, index };
}

/** Returns whether the condition of `cas` holds. A missing key counts as deleted. */
function holds({ pairs }: StateMachine, { kind, key, cas }: Exclude<Write, { kind: 'delete-tree' }>): boolean {
  const before = sorted.find(pairs, key);
  if (cas === undefined || (kind === 'delete' && !before)) return true;
  return cas === (before?.modifyIndex ?? 0);
}

/** Applies a write. Returns whether it changed anything. */
function change(machine: StateMachine, asked: Write, index: Index): boolean {
  const { pairs, graves } = machine;
  switch (asked.kind) {
    case 'put': {
      const { key, value, flags } = asked;
      const createIndex = sorted.find(pairs, key)?.createIndex ?? index;
      sorted.put(pairs, { key, value, flags, createIndex, modifyIndex: index });
      return true;
    }
    case 'delete':
      if (!sorted.remove(pairs, asked.key)) return false;
      sorted.put(graves, { key: asked.key, index });
      return true;
    case 'delete-tree': {
      const gone = sorted.findByPrefix(pairs, asked.prefix);
      pairs.splice(sorted.findPosition(pairs, asked.prefix), gone.length);
      const tombstones = gone.map(({ key }) => ({ key, index }));
      sorted.putAll(graves, tombstones);
      return gone.length > 0;
    }
    default:
      return asked satisfies never;
  }
}

/** Returns the result of a read, and an index that grows whenever this result changes. */
function look({ pairs, graves, graveless, changedAt }: StateMachine, read: Read): { pairs: Pair[]; index: Index } {
  if (read.kind === 'get') {
    const pair = sorted.find(pairs, read.key);
    return pair ? { pairs: [pair], index: pair.modifyIndex } : { pairs: [], index: changedAt };
  }
  const found = sorted.findByPrefix(pairs, read.prefix);
  let index = 0;
  for (const pair of found) index = Math.max(index, pair.modifyIndex);
  for (const grave of sorted.findByPrefix(graves, read.prefix)) index = Math.max(index, grave.index);
  return { pairs: found, index: index === 0 ? changedAt : Math.max(index, graveless) };
}

/**
 * Removes the oldest sessions and tombstones if there are too many. All nodes remove the same ones at the same index.
 */
function forget(machine: StateMachine): void {
  const idleSince = nthNewest(machine.sessions.map(({ usedAt }) => usedAt));
  machine.sessions = machine.sessions.filter(({ usedAt }) => usedAt > idleSince);
  machine.graveless = Math.max(machine.graveless, nthNewest(machine.graves.map(({ index }) => index)));
  machine.graves = machine.graves.filter(({ index }) => index > machine.graveless);
}

/**
 * Only the `mostKept` newest sessions or tombstones can stay. Returns the index of the newest one to remove, or 0 if
 * all can stay.
 */
const nthNewest = (indexes: Index[]): Index => indexes.sort((a, b) => b - a)[mostKept] ?? 0;
