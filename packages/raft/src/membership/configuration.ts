/** The members of a cluster, as a configuration entry of the log contains them (§6). */
import type { Address } from '@weekend/protocol';
import type { Index } from '../term-and-index.ts';

/** The nodes of a cluster. */
export interface Members {
  /** How many times the members have changed. The initial members have version 0. */
  version: number;
  /** The nodes that vote, and that count for a majority. */
  voters: readonly Address[];
  /** Nodes that receive the log and do not vote. */
  learners: readonly Address[];
  /**
   * The addresses (HOST:PORT) of the nodes that were added. `raftNode` stores them for the runtime; stages ignore them.
   */
  addresses?: Readonly<Record<Address, string>>;
  /** In a real cluster: the id of each voter's data folder. `raftNode` stores them too, and stages ignore them. */
  folders?: Readonly<Record<Address, string>>;
}

/** Members, and the index of the entry that contains them. The index is 0 for the initial members. */
export interface Configuration {
  index: Index;
  members: Members;
}
