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
   * §8. A client sent a read or a write. This node can have any role. On a leader, `propose` appends a
   * command to the log.
   */
  onRequest(state, from, request, world, propose) {
    const { id, ask } = request;
    // Going further: keep each of these three lines until you reach its step.
    if (ask.kind === 'put' && ask.flags !== 0) notWritten('flags and indexes');
    if (ask.kind === 'list' || ask.kind === 'delete-tree') notWritten('lists and trees');
    if (ask.kind !== 'get' && ask.cas !== undefined) notWritten('cas');
    // Main path.
    notWritten('onRequest – handle a read or a write of a client');
  },

  /**
   * §5.3, §8. The entry at `index` is committed. Called in log order. Several writes can have the same
   * `index`.
   */
  apply(state, entry, index, world) {
    // Main path.
    notWritten('apply – apply a committed entry to the key-value store, and reply to its client');
  },

  /** §8. This node won an election. */
  onElected(state, world, propose) {
    // Main path.
    notWritten('onElected – commit the entries of earlier leaders');
  },

  /** This node is no longer the leader. Which clients still wait for a reply? */
  onDeposed(state, world) {
    // Main path.
    notWritten('onDeposed – reply to the clients that still wait');
  },

  /** §8. The node `from` considers itself the leader, and asks this node for a confirmation. */
  onConfirmLeader(state, from, message, world) {
    // Going further: you can skip this function.
    notWritten('onConfirmLeader – reply to a leader that asks for a confirmation');
  },

  /** §8. A reply to a ConfirmLeader arrived. It can be late, or a repetition. */
  onConfirmLeaderReply(state, from, message, world) {
    // Going further: you can skip this function.
    notWritten('onConfirmLeaderReply – count the confirmations, and reply to the waiting reads');
  },

  /** The timer `confirm` fired. Only this stage uses it. */
  onConfirmTimeout(state, world) {
    // Going further: you can skip this function.
    notWritten('onConfirmTimeout – ask the other nodes whether this node is still the leader');
  },
};
