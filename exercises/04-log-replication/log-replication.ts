/**
 * 04 · Log replication (§5.3, §5.4.2). Read the task (README.md) first.
 *
 * Each handler changes `state` directly and uses `world` for everything else. Only `onCommand` returns
 * something. Replace each `notWritten(…)` with your code; helper functions of your own are welcome
 * below.
 */
import { notWritten } from '@weekend/protocol';
import { entriesAfter, lastIndex, type Replication, replaceAfter, type State, termAt } from '@weekend/raft';

export const logReplication: Replication = {
  /**
   * Step 1. Figure 2 "Volatile state on leaders". This node won an election. `nextIndex` and
   * `matchIndex` in `state.role` are empty.
   */
  onElected(state, world) {
    notWritten('onElected – set `nextIndex` and `matchIndex` for each follower of a new leader');
  },

  /**
   * Step 1. §5.3, Figure 2 "Leaders". A client sent a command. Return its index in the log, or null if
   * this node is not the leader.
   */
  onCommand(state, command, world) {
    notWritten('onCommand – append the command of a client to the log of the leader');
  },

  /** Steps 2 and 3. Figure 2 "AppendEntries RPC", receiver. The sender may be an outdated leader. */
  onAppendEntries(state, from, message, world) {
    notWritten('onAppendEntries – check the entries of a leader, store them, and reply');
  },

  /**
   * Step 4. Figure 2 "AppendEntries RPC", arguments. Send `peer` the entries that it needs, or a
   * heartbeat without entries.
   */
  sendEntries(state, peer, world) {
    notWritten('sendEntries – send a follower the entries that it needs');
  },

  /**
   * Steps 5 and 6. Figure 2 "Leaders"; §5.3, §5.4.2. A reply to an AppendEntries arrived. It can be
   * late, or a repetition.
   */
  onAppendEntriesReply(state, from, message, world) {
    notWritten('onAppendEntriesReply – update the follower’s indexes, and commit entries');
  },
};
