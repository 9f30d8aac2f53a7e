/**
 * 05 · The key-value store (§8). The task is in README.md beside this file.
 *
 * Each handler changes `state` directly, uses `world` for everything else, and returns nothing. The data of this stage
 * is in `state.kv`. Replace each `notWritten(…)` with your code; helper functions of your own are welcome below.
 */
import { notWritten } from '@weekend/protocol';
import type { KeyValue } from '@weekend/raft';

export const kvStore: KeyValue = {
  /** §8. A client sent a read or a write. This node can have any role. On a leader, `propose` appends a command to the log. */
  onRequest(_state, _from, _request, _world, _propose) {
    notWritten('onRequest – handle a read or a write of a client');
  },

  /** §8. This node won an election. What does it not know yet, and how can it find out? */
  onElected(_state, _world, _propose) {
    notWritten('onElected – let a new leader find out which entries are committed');
  },

  /** This node is no longer the leader. Which clients still wait for a reply? */
  onDeposed(_state, _world) {
    notWritten('onDeposed – reply to the clients that still wait when this node is no longer the leader');
  },

  /** §5.3, §8. The entry at `index` is committed. Called in log order. Several writes can have the same `index`. */
  apply(_state, _entry, _index, _world) {
    notWritten('apply – apply a committed entry to the key-value store, and reply to its client');
  },

  /** §8. The node `from` considers itself the leader, and asks this node for a confirmation. */
  onConfirmLeader(_state, _from, _message, _world) {
    notWritten('onConfirmLeader – reply to a leader that asks for a confirmation');
  },

  /** §8. A reply to a ConfirmLeader arrived. It can be late, or a repetition. */
  onConfirmLeaderReply(_state, _from, _message, _world) {
    notWritten('onConfirmLeaderReply – count the nodes that confirm this leader, and reply to the waiting reads');
  },

  /** The timer `confirm` fired. Only this stage uses it. */
  onConfirmTimeout(_state, _world) {
    notWritten('onConfirmTimeout – ask the other nodes whether this node is still the leader');
  },
};
