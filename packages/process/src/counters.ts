/** The counters of a node since its start, for `/status` and `/metrics`. */

/** The reason why a connection or message was refused. */
export type RejectionReason =
  /** The sender could not prove that it knows the cluster key. */
  | 'wrong-key'
  /** The sender's name does not belong to this cluster. */
  | 'unknown-sender'
  /** The connection was meant for another node. */
  | 'wrong-receiver'
  /** The sender's data folder belongs to another cluster. */
  | 'other-cluster'
  /** The member with the sender's name has another data folder. */
  | 'other-folder'
  /** The other node has refused this one, because the member with this name has another data folder. */
  | 'replaced'
  /** The sender's cluster, of an earlier release, started with other voters. */
  | 'other-voters'
  /** The sender uses another version of this protocol, or is an earlier release that cannot tell two folders of one name apart. */
  | 'other-version'
  /** The sender announced a frame above the size limit. */
  | 'oversized'
  /** The sender sent invalid data, or a message that is not allowed at this point. */
  | 'garbled'
  /**
   * The sender sent a message that the protocol cannot handle, such as one without a term. The connection stays open.
   */
  | 'malformed'
  /** The connection ended in the middle of a frame or of the handshake. */
  | 'cut-off'
  /** The sender did not finish the handshake in time. */
  | 'silent'
  /** Too many connections were in the handshake, and this one was the oldest. */
  | 'crowded';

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
  refused: {
    'wrong-key': 0,
    'unknown-sender': 0,
    'wrong-receiver': 0,
    'other-cluster': 0,
    'other-folder': 0,
    replaced: 0,
    'other-voters': 0,
    'other-version': 0,
    oversized: 0,
    garbled: 0,
    malformed: 0,
    'cut-off': 0,
    silent: 0,
    crowded: 0,
  },
});
