/**
 * 05 · The key-value store (§8). Read the task (README.md) first.
 *
 * Each handler changes `state` directly, uses `world` for everything else, and returns nothing. The data
 * of this stage is in `state.kv`. Replace each `notWritten(…)` with your code; helper functions of your
 * own are welcome below.
 */
import { notWritten, type World } from '@weekend/protocol';
import { type Answer, type KeyValue, type Raft, type State, sorted } from '@weekend/raft';

export const kvStore: KeyValue = {
  /**
   * Steps 1, 2 and 4. §8. A client sent a read or a write. This node can have any role. On a leader,
   * `propose` appends a command to the log.
   */
  onRequest(state, from, request, world, propose) {
    const { id, ask } = request;
    // Going further: keep each of these three lines until you reach its step.
    if (ask.kind === 'put' && ask.flags !== 0) notWritten('flags and indexes');
    if (ask.kind === 'list' || ask.kind === 'delete-tree') notWritten('lists and trees');
    if (ask.kind !== 'get' && ask.cas !== undefined) notWritten('cas');
    if (ask.kind === 'get') {
      // Step 4: make the read wait.

      world.send(from, { kind: 'Reply', id, answer: readKey(state, world, ask.key) });
      return;
    }
    // Step 1: propose the write.
    notWritten('onRequest – propose the write of a client');
    // Step 2: remember the client.
  },

  /** Steps 1 to 4. §5.3, §8. The entry at `index` is committed. Called in log order. */
  apply(state, entry, index, world) {
    if (entry.command.kind === 'no-op') {
      // Step 4: reply to the read.

      return;
    }
    const { id, write } = entry.command;
    const { pairs, sessions } = state.kv.machine;
    // Step 3: skip a repeated write.

    // Step 1: change the store.
    notWritten('apply – apply a committed entry to the key-value store');
    // Step 2: delete a key, and build the answer.

    // Step 3: remember the write.
  },

  /** Step 4. §8. This node won an election. */
  onElected(state, world, propose) {
    // Main path.
    notWritten('onElected – commit the entries of earlier leaders');
  },

  /** Step 5. This node is no longer the leader. Which clients still wait for a reply? */
  onDeposed(state, world) {
    // Main path.
    notWritten('onDeposed – reply to the clients that still wait');
  },

  /** Step 11. §8. The node `from` considers itself the leader, and asks this node for a confirmation. */
  onConfirmLeader(state, from, message, world) {
    // Going further: you can skip this function.
    notWritten('onConfirmLeader – reply to a leader that asks for a confirmation');
  },

  /** Step 11. §8. A reply to a ConfirmLeader arrived. It can be late, or a repetition. */
  onConfirmLeaderReply(state, from, message, world) {
    // Going further: you can skip this function.
    notWritten('onConfirmLeaderReply – count the confirmations, and reply to the waiting reads');
  },

  /** Step 11. The timer `confirm` fired. Only this stage uses it. */
  onConfirmTimeout(state, world) {
    // Going further: you can skip this function.
    notWritten('onConfirmTimeout – ask the other nodes whether this node is still the leader');
  },
};

/** Returns the answer to a get, from this node's copy of the store. */
function readKey(state: State, world: World<Raft>, key: string): Answer {
  const pair = sorted.find(state.kv.machine.pairs, key);
  const isLeader = state.role.kind === 'leader';
  const knownLeader = isLeader || (state.role.kind === 'follower' && state.role.leader !== null);
  const sinceContact = state.lastContact === null ? null : world.now - state.lastContact;
  const lastContact = isLeader ? 0 : sinceContact;
  return { kind: 'read', pairs: pair ? [pair] : [], index: state.lastApplied, knownLeader, lastContact };
}
