/** What each Raft stage may change and send. The grader checks each handler call against its row, and each task states the row. */
import type { Message, Raft, Stages } from '@weekend/raft';

/** The parts of `state` that the stages share. A stage may change all other fields. */
export type SharedField =
  | 'currentTerm'
  | 'votedFor'
  | 'role'
  | 'role.matchIndex'
  | 'log'
  | 'commitIndex'
  | 'lastApplied'
  | 'kv.machine'
  | 'kv.writes'
  | 'kv.reads'
  | 'snapshot'
  | 'locks'
  | 'configurations';

/** The data that a node has beyond Figure 2. */
export const laterData: readonly SharedField[] = ['snapshot', 'locks', 'configurations'];

export interface OwnWork {
  /** The fields that all handlers of the stage may change. */
  fields: readonly SharedField[];
  /** Further fields, which only these handlers may change. */
  only?: readonly { handlers: readonly string[]; fields: readonly SharedField[] }[];
  messages: readonly Message['kind'][];
  /** The timer that the stage may set and stop. The framework owns `heartbeat`. */
  timer?: Raft['Timer'];
}

export const ownWork: Readonly<Record<keyof Stages, OwnWork>> = {
  election: {
    fields: ['currentTerm', 'votedFor', 'role'],
    messages: ['RequestVote', 'RequestVoteReply', 'PreVote', 'PreVoteReply'],
    timer: 'election',
  },
  replication: {
    fields: ['log', 'commitIndex', 'role.matchIndex'],
    messages: ['AppendEntries', 'AppendEntriesReply'],
  },
  keyValue: {
    fields: ['kv.writes', 'kv.reads'],
    only: [{ handlers: ['apply'], fields: ['kv.machine'] }],
    messages: ['Request', 'Reply', 'ConfirmLeader', 'ConfirmLeaderReply'],
    timer: 'confirm',
  },
  snapshots: {
    fields: ['log', 'snapshot'],
    only: [
      { handlers: ['onRestored', 'onInstallSnapshot'], fields: ['commitIndex', 'lastApplied', 'kv.machine'] },
      { handlers: ['onInstallSnapshotReply'], fields: ['role.matchIndex'] },
    ],
    messages: ['InstallSnapshot', 'InstallSnapshotReply', 'AppendEntriesReply'],
    timer: 'snapshot',
  },
  membership: {
    fields: [],
    only: [{ handlers: ['onMembersCommitted'], fields: ['role'] }],
    messages: [],
  },
};
