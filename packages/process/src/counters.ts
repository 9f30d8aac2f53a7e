/** The counters of a node since its start, for `/status` and `/metrics`. */

/** A counter for each reason why a connection or message can be refused. */
const noRejections = {
  /** The sender could not prove that it knows the cluster key. */
  'wrong-key': 0,
  /** The sender's name does not belong to this cluster. */
  'unknown-sender': 0,
  /** The connection was meant for another node. */
  'wrong-receiver': 0,
  /** The sender's data folder belongs to another cluster. */
  'other-cluster': 0,
  /** The member with the sender's name has another data folder. */
  'other-folder': 0,
  /** The other node has refused this one, because the member with this name has another data folder. */
  replaced: 0,
  /** The sender's cluster, of an earlier release, started with other voters. */
  'other-voters': 0,
  /** The sender uses another version of this protocol, or is an earlier release that cannot tell two folders of one name apart. */
  'other-version': 0,
  /** The sender announced a frame above the size limit. */
  oversized: 0,
  /** The sender sent invalid data, or a message that is not allowed at this point. */
  garbled: 0,
  /**
   * The sender sent a message that the protocol cannot handle, such as one without a term. The connection stays open.
   */
  malformed: 0,
  /** The connection ended in the middle of a frame or of the handshake. */
  'cut-off': 0,
  /** The sender did not finish the handshake in time. */
  silent: 0,
  /** Too many connections were in the handshake, and this one was the oldest. */
  crowded: 0,
};

export type RejectionReason = keyof typeof noRejections;

export interface Counters {
  /** The number of completed handler calls. */
  turns: number;
  /**
   * `syncs`: how often the disk was synced. `turnsSynced`: the number of handler calls whose saves they made durable.
   */
  syncs: number;
  turnsSynced: number;
  messagesSent: number;
  messagesReceived: number;
  /**
   * The number of messages that were not sent, because too many were waiting for a peer or because they were too large.
   */
  messagesDropped: number;
  refused: Record<RejectionReason, number>;
}

export const createCounters = (): Counters => ({
  turns: 0,
  syncs: 0,
  turnsSynced: 0,
  messagesSent: 0,
  messagesReceived: 0,
  messagesDropped: 0,
  refused: { ...noRejections },
});
