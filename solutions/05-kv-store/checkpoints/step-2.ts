/** A correct file after step 2. `npm run stubs` generates it. */
import { notWritten, type World } from '@weekend/protocol';
import { type Answer, type KeyValue, type Raft, type State, sorted } from '@weekend/raft';

// `propose` passes a command to stage 04, which appends it to the log and replicates it.
// On every node, the framework calls `apply` for each committed entry, in the order of the log.
export const kvStore: KeyValue = {
  onRequest(state, from, request, world, propose) {
    const { id, ask } = request;
    // These three `notWritten` calls, and those of the three `onConfirm…` handlers, stand for further steps.
    // Until you write them, the node refuses flags, lists, trees and `cas`. No other request needs them.
    if (ask.kind === 'put' && ask.flags !== 0) notWritten('flags and indexes');
    if (ask.kind === 'list' || ask.kind === 'delete-tree') notWritten('lists and trees');
    if (ask.kind !== 'get' && ask.cas !== undefined) notWritten('cas');
    if (ask.kind === 'get') {
      world.send(from, { kind: 'Reply', id, answer: readKey(state, world, ask.key) });
      return;
    }
    const index = propose({ kind: 'write', id, write: ask });
    // §8: only a leader can propose, so any other node refuses, and the client asks elsewhere.
    // §5.3: the leader does not reply yet, because it could still crash and lose the uncommitted entry.
    if (index === null) {
      // `leader: null` is a simplification. In §8, the refusal names the leader, so the client need not search.
      const answer: Answer = { kind: 'not-leader', leader: null };
      world.send(from, { kind: 'Reply', id, answer });
    } else state.kv.writes.push({ from, id, index, term: state.currentTerm });
  },

  apply(state, entry, index, world) {
    if (entry.command.kind === 'no-op') {
      return;
    }
    const { id, write } = entry.command;
    const { pairs, sessions } = state.kv.machine;

    if (write.kind === 'put')
      sorted.put(pairs, { key: write.key, value: write.value, flags: 0, createIndex: index, modifyIndex: index });
    if (write.kind === 'delete') sorted.remove(pairs, write.key);
    const answer: Answer = { kind: 'written', done: true, index };
    replyToWriter(state, world, index, answer);
  },

  onElected: () => notWritten('onElected – commit the entries of earlier leaders'),
  onDeposed: () => notWritten('onDeposed – reply to the clients that still wait'),
  onConfirmLeader: () => notWritten('onConfirmLeader – reply to a leader that asks for a confirmation'),
  onConfirmLeaderReply: () =>
    notWritten('onConfirmLeaderReply – count the confirmations, and reply to the waiting reads'),
  onConfirmTimeout: () => notWritten('onConfirmTimeout – ask the other nodes whether this node is still the leader'),
};

function readKey(state: State, world: World<Raft>, key: string): Answer {
  const pair = sorted.find(state.kv.machine.pairs, key);
  const isLeader = state.role.kind === 'leader';
  const knownLeader = isLeader || (state.role.kind === 'follower' && state.role.leader !== null);
  const sinceContact = state.lastContact === null ? null : world.now - state.lastContact;
  // With `knownLeader` and `lastContact`, the client of a stale read can judge how outdated the value may be.
  const lastContact = isLeader ? 0 : sinceContact;
  return { kind: 'read', pairs: pair ? [pair] : [], index: state.lastApplied, knownLeader, lastContact };
}

function replyToWriter(state: State, world: World<Raft>, index: number, answer: Answer): void {
  // Only the client that waits for this index may get the answer. Later entries may not be committed yet.
  // A follower applies the same entry, but has no waiting client.
  const writer = state.kv.writes.find((item) => item.index === index);
  if (writer) world.send(writer.from, { kind: 'Reply', id: writer.id, answer });
  state.kv.writes = state.kv.writes.filter((item) => item !== writer);
}
