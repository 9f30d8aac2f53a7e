/** The messages and the timer of each Raft stage. The grader checks each handler call against its row and `field-owners.ts`, and each task states both. */

import type { Message, Raft, Stages } from '@weekend/raft';
import type { SharedField } from './shared-fields.ts';

/** The data that a node has beyond Figure 2. */
export const laterData: readonly SharedField[] = ['snapshot', 'locks', 'configurations'];

export interface OwnWork {
  messages: readonly Message['kind'][];
  /** The timer that the stage may set and stop. The framework owns `heartbeat`. */
  timer?: Raft['Timer'];
}

export const ownWork: Readonly<Record<keyof Stages, OwnWork>> = {
  election: {
    messages: ['RequestVote', 'RequestVoteReply', 'PreVote', 'PreVoteReply'],
    timer: 'election',
  },
  replication: {
    messages: ['AppendEntries', 'AppendEntriesReply'],
  },
  keyValue: {
    messages: ['Request', 'Reply', 'ConfirmLeader', 'ConfirmLeaderReply'],
    timer: 'confirm',
  },
  snapshots: {
    messages: ['InstallSnapshot', 'InstallSnapshotReply', 'AppendEntriesReply'],
    timer: 'snapshot',
  },
  membership: {
    messages: [],
  },
};
