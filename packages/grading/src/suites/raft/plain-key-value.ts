/**
 * A small correct key-value store, for suites that grade another stage. It commits a no-op for every read, so it needs neither
 * rounds of ConfirmLeader nor a lease.
 */
import type { Address, World } from '@weekend/protocol';
import {
  type Answer,
  type Command,
  emptyKeyValueStore,
  type Index,
  type KeyValue,
  type Raft,
  type RequestId,
  type State,
  type StateMachine,
  sorted,
  type Write,
} from '@weekend/raft';

export const plainKeyValue: KeyValue = {
  ...emptyKeyValueStore,

  onRequest(state, from, { id, ask }, world, propose) {
    const isRead = ask.kind === 'get' || ask.kind === 'list';
    const index = propose(isRead ? { kind: 'no-op' } : { kind: 'write', id, write: ask });
    if (index === null) reply(world, from, id, { kind: 'not-leader', leader: leaderOf(state) });
    else if (isRead) state.kv.reads.push({ from, id, read: ask, round: 0, readIndex: index });
    else state.kv.writes.push({ index, term: state.currentTerm, from, id });
  },

  onElected(_state, _world, propose) {
    propose({ kind: 'no-op' });
  },

  onDeposed({ kv }, world) {
    for (const { from, id } of [...kv.writes, ...kv.reads]) reply(world, from, id, { kind: 'unknown' });
    kv.writes = [];
    kv.reads = [];
  },

  apply({ kv }, { command }, index, world) {
    const { machine, writes, reads } = kv;
    const answer = applyCommand(machine, command, index);
    for (const { from, id, index: waitsFor } of writes)
      if (waitsFor === index && answer) reply(world, from, id, answer);
    for (const { from, id, read, readIndex } of reads) {
      if (readIndex !== index) continue;
      const found = read.kind === 'get' ? sorted.find(machine.pairs, read.key) : undefined;
      const pairs = read.kind === 'get' ? (found ? [found] : []) : sorted.findByPrefix(machine.pairs, read.prefix);
      reply(world, from, id, { kind: 'read', pairs, index, knownLeader: true, lastContact: 0 });
    }
    kv.writes = writes.filter((waiting) => waiting.index > index);
    kv.reads = reads.filter((waiting) => waiting.readIndex > index);
  },
};

/** Applies the entry at `index`. A repeated write of a session gets the same reply as the first time (§8). */
export function applyCommand(machine: StateMachine, command: Command, index: Index): Answer | undefined {
  if (command.kind !== 'write') return undefined;
  const { id, write } = command;
  const session = id.session === null ? undefined : sorted.find(machine.sessions, id.session);
  if (session && session.seq >= id.seq) return session.answer;
  const answer: Answer = { kind: 'written', done: applyWrite(machine, write, index), index };
  if (id.session !== null) sorted.put(machine.sessions, { key: id.session, seq: id.seq, answer, usedAt: index });
  return answer;
}

function applyWrite(machine: StateMachine, write: Write, index: Index): boolean {
  if (write.kind === 'delete-tree') {
    for (const { key } of sorted.findByPrefix(machine.pairs, write.prefix)) sorted.remove(machine.pairs, key);
    return true;
  }
  const { key, cas } = write;
  const before = sorted.find(machine.pairs, key);
  if (cas !== undefined && cas !== (before?.modifyIndex ?? 0)) return false;
  if (write.kind === 'delete') sorted.remove(machine.pairs, key);
  else {
    const { value, flags } = write;
    sorted.put(machine.pairs, { key, value, flags, createIndex: before?.createIndex ?? index, modifyIndex: index });
  }
  machine.changedAt = index;
  return true;
}

const leaderOf = ({ role }: State): Address | null => (role.kind === 'follower' ? role.leader : null);

const reply = (world: World<Raft>, to: Address, id: RequestId, answer: Answer): void =>
  world.send(to, { kind: 'Reply', id, answer });
