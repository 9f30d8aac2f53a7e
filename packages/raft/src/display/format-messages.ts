/** Formats Raft's messages and nodes for transcripts: `n1@1 -> n3 AppendEntries prev=4@1 [5@1]`. `@` marks a term. */
import type { Answer, ClientOperation, RequestId } from '../kv/client-messages.ts';
import type { Message } from '../messages.ts';
import type { Raft, State } from '../state.ts';
import { formatEntry } from './format-entry.ts';

export const formatRaft = {
  message: describe,

  value: formatEntry,

  /** The term of a message, shown beside its sender. */
  stamp: (message: Message): string => ('term' in message ? `@${message.term}` : ''),

  node: (state: State): string => `${state.role.kind}@${state.currentTerm}`,

  timer: (timer: Raft['Timer']): string => (timer === 'election' ? 'timeout' : timer),

  /** Returns whether the event belongs to normal operation, such as a heartbeat. Transcripts can leave out these events. */
  isRoutine(event: { kind: 'message'; message: Message } | { kind: 'timer'; timer: Raft['Timer'] }): boolean {
    if (event.kind === 'timer') return event.timer === 'heartbeat';
    const { message } = event;
    const isHeartbeat = message.kind === 'AppendEntries' && message.entries.length === 0;
    return isHeartbeat || (message.kind === 'AppendEntriesReply' && message.success);
  },
};

function describe(message: Message): string {
  switch (message.kind) {
    case 'RequestVote':
    case 'PreVote':
      return `${message.kind} last=${message.lastLogIndex}@${message.lastLogTerm}`;
    case 'RequestVoteReply':
    case 'PreVoteReply':
      return `${message.kind} ${message.voteGranted ? 'granted' : 'refused'}`;
    case 'AppendEntries': {
      const first = message.prevLogIndex + 1;
      const entries = message.entries.map((entry, i) => `${first + i}@${entry.term}`).join(' ');
      return `AppendEntries prev=${message.prevLogIndex}@${message.prevLogTerm} [${entries}] commit=${message.leaderCommit}`;
    }
    case 'AppendEntriesReply':
      return `AppendEntriesReply ${message.success ? `match=${message.matchIndex}` : 'refused'}`;
    case 'InstallSnapshot': {
      const { lastIndex, lastTerm } = message.snapshot;
      return `InstallSnapshot last=${lastIndex}@${lastTerm} part=${message.chunk + 1}/${message.chunkCount}`;
    }
    case 'InstallSnapshotReply':
      return `InstallSnapshotReply last=${message.lastIndex} next=${message.nextChunk + 1}`;
    case 'ChangeMembers':
      return `ChangeMembers ${message.change} ${message.node} version=${message.version}`;
    case 'ConfirmLeader':
    case 'ConfirmLeaderReply':
      return `${message.kind} round=${message.round}`;
    case 'Request':
      return `Request ${formatId(message.id)}${message.ask.kind} ${subject(message.ask)}`;
    case 'Reply':
      return `Reply ${formatId(message.id)}${outcome(message.answer)}`;
    case 'LockRequest':
      return `LockRequest ${formatId(message.id)}${message.ask.kind}`;
    case 'NodeReply':
      return `NodeReply ${formatId(message.id)}${message.answer.kind}`;
    default:
      // The kind of the message is unknown. Only a script can send such a message.
      return (message satisfies never as { kind: string }).kind;
  }
}

const formatId = ({ session, seq }: RequestId): string => (session === null ? '' : `${session}#${seq} `);

/** Returns the key of a request, and the value of a write. */
function subject(ask: ClientOperation): string {
  switch (ask.kind) {
    case 'put':
      return `${ask.key}=${ask.value}${onlyIf(ask.cas)}`;
    case 'get':
      return `${ask.key} (${ask.mode})`;
    case 'list':
      return `${ask.prefix} (${ask.mode})`;
    case 'delete':
      return `${ask.key}${onlyIf(ask.cas)}`;
    case 'delete-tree':
      return ask.prefix;
    default:
      return ask satisfies never;
  }
}

const onlyIf = (cas: number | undefined): string => (cas === undefined ? '' : ` cas=${cas}`);

function outcome(answer: Answer): string {
  switch (answer.kind) {
    case 'written':
      return `${answer.done ? 'written' : 'refused'} at=${answer.index}`;
    case 'read':
      return `read [${answer.pairs.map(({ key, value }) => `${key}=${value}`).join(' ')}] index=${answer.index}`;
    case 'not-leader':
    case 'unknown':
    case 'expired':
      return answer.kind;
    default:
      return answer satisfies never;
  }
}
