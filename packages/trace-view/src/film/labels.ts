/** Chooses the few words that a film writes on a message. */
import type { Address } from '@weekend/protocol';
import type { Phrase } from './film.ts';
import { type Command, formatWrite, shortText, type Write } from './read-states.ts';

/** The fields that this file reads. Each kind of message has some of them. */
interface Fields {
  kind: string;
  prevLogIndex: number;
  entries: readonly { command: Command }[];
  chunk: number;
  chunkCount: number;
  nextChunk: number;
  voteGranted?: boolean;
  success?: boolean;
  ask: Write;
  answer: { kind: string; done?: boolean; pairs?: readonly Write[] };
  change: string;
  node: Address;
  target: Address;
  name: string;
  updates?: readonly { kind: string; member?: Address; name?: string }[];
}

const text = (words: string): Phrase => ['text', { text: shortText(words) }];

const verdict = ({ voteGranted, success }: Fields): Phrase => [(voteGranted ?? success) ? 'yes' : 'no'];

const labelsByKind = new Map<string, (message: Fields) => Phrase>(
  Object.entries({
    RequestVote: () => ['vote'],
    PreVote: () => ['pre-vote'],
    RequestVoteReply: verdict,
    PreVoteReply: verdict,
    AppendEntries: labelOfEntries,
    AppendEntriesReply: verdict,
    InstallSnapshot: ({ chunk, chunkCount }) =>
      chunkCount > 1 ? ['part', { part: Number(chunk) + 1, parts: Number(chunkCount) }] : ['snapshot'],
    InstallSnapshotReply: ({ nextChunk }) => (nextChunk > 0 ? ['next-part', { part: Number(nextChunk) + 1 }] : ['no']),
    ConfirmLeader: () => ['confirm'],
    ConfirmLeaderReply: () => ['reply'],
    Request: ({ ask }) => text(ask.value === undefined ? formatWrite(ask) : `${ask.kind} ${formatWrite(ask)}`),
    Reply: labelOfAnswer,
    ChangeMembers: ({ change, node }) => text(`${change} ${node}`),
    ping: (message) => withNews('ping', message),
    ack: (message) => withNews('ack', message),
    gossip: (message) => withNews('gossip', message),
    'indirect-ping': ({ target }) => ['indirect-ping', { target: shortText(target) }],
    'send-event': ({ name }) => text(`event ${name}`),
  } satisfies Record<string, (message: Fields) => Phrase>),
);

/** Returns the label of a message. An unknown message is named by its kind. */
export function labelOf(message: object): Phrase {
  const fields = message as Fields;
  return labelsByKind.get(fields.kind)?.(fields) ?? text(fields.kind);
}

function labelOfEntries({ entries, prevLogIndex }: Fields): Phrase {
  const [first, last] = [Number(prevLogIndex) + 1, Number(prevLogIndex) + entries.length];
  if (entries.length === 0) return ['heartbeat'];
  if (entries.length > 1) return ['entries', { first, last }];
  const write = entries[0]?.command.write;
  return write ? text(formatWrite(write)) : ['entry', { first }];
}

function labelOfAnswer({ answer: { kind, done, pairs = [] } }: Fields): Phrase {
  if (kind === 'read') return pairs[0] ? text(formatWrite(pairs[0])) : ['not-found'];
  if (kind === 'written') return [done ? 'written' : 'not-written'];
  return kind === 'not-leader' || kind === 'unknown' ? [kind] : text(kind);
}

/** Names the newest update that a message of stage 09 carries, as in `ping + n1 suspect`. */
function withNews(kind: string, { updates: [update] = [] }: Fields): Phrase {
  if (!update) return [kind];
  const news = shortText(update.member ? `${update.member} ${update.kind}` : `${update.kind} ${update.name}`);
  return kind === 'gossip' ? ['text', { text: news }] : [`${kind}-with`, { news }];
}
