/**
 * 07 · Snapshots (§7; dissertation, chapter 5). Read the task (README.md) first.
 *
 * Each handler changes `state` directly, uses `world` for everything else, and returns nothing, except
 * for `take`. Replace each `notWritten(…)` with your code; helper functions of your own are welcome
 * below.
 */
import { notWritten } from '@weekend/protocol';
import { entriesAfter, logAfter, machineOf, membersAt, type Snapshots, type State, termAt } from '@weekend/raft';

export const snapshots: Snapshots = {
  /** §7. Entries were applied. Return what to write to a snapshot, or null if it is not time yet. */
  take(state) {
    notWritten('take – decide whether it is time for a snapshot, and return its content');
  },

  /**
   * §7. The snapshot is complete. While it was being written, the node may have applied more entries.
   * Remove the log up to `snapshot.lastIndex`.
   */
  onWritten(state, snapshot, world) {
    notWritten('onWritten – remove the entries from the log that are in the snapshot');
  },

  /** The node starts with this snapshot on its disk. `state.log` continues after it. */
  onRestored(state, snapshot) {
    notWritten('onRestored – restore the state of this node from its snapshot');
  },

  /**
   * Figure 13, sender. `peer` needs entries that this leader has compacted. Send the next part of the
   * snapshot.
   */
  sendSnapshot(state, peer, world) {
    notWritten('sendSnapshot – send the next part of the snapshot to a follower that is far behind');
  },

  /** Figure 13, receiver. A part of a snapshot arrived. Its sender may be an outdated leader. */
  onInstallSnapshot(state, from, message, world) {
    notWritten('onInstallSnapshot – store this part, and install the snapshot when all parts have arrived');
  },

  /**
   * Figure 13, sender. A reply arrived: the follower needs part `nextChunk` next. The reply can be late,
   * or a repetition.
   */
  onInstallSnapshotReply(state, from, message, world) {
    notWritten('onInstallSnapshotReply – remember which part the follower needs next');
  },
};
