/** Mistakes in replies to clients, in English. Requests are written as `put x=1 (cas 7)` and `get x (stale)`. */
import type { Role } from '@weekend/raft';
import type { MistakeText, MistakeTexts } from '../../../texts/texts.ts';
import type { Values } from '../../../texts/values.ts';
import { quote } from '../client-requests.ts';
import { type Clue, clues } from './clues.en.ts';

export const clients = {
  'no-reply': ({ node, request, ms, role, isRetry, clue }: Unanswered) => ({
    found: `A client sent ${isRetry ? 'a retry of ' : ''}\`${request}\` to ${node}. ${role === 'deposed' ? `Then ${node} stepped down as the leader. ` : ''}${node} did not reply${ms === 0 ? '' : ` within ${ms} ms`}.${clue ? ` ${clues[clue].fact}` : ''}`,
    ...missingReplies[whyReply(request, role, isRetry)],
    ...(clue && { hint: clues[clue].hint }),
  }),
  'not-a-reply': ({ node, request, sent }: Asked & Values<'sent'>) => ({
    found: `A client sent \`${request}\` to ${node}. ${node} sent the client \`${sent}\`, but no \`Reply\`.`,
    expected: 'a message of the kind `Reply`, with the `id` of the request. A client ignores all other messages.',
    rule: 'Each request gets one Reply',
    hint: "Which `world.send` sends this message? Put the answer into a reply: `{ kind: 'Reply', id, answer }`.",
  }),
  'client-without-reply': ({ client, request, ms }: Values<'client' | 'request', 'ms'>) => ({
    found: `${client} sent \`${request}\` and has no reply ${ms} ms after the last fault.`,
    expected: 'every client gets a reply, because a majority works again, and its nodes can reach each other.',
    hint: 'Follow this request through your handlers. Where does it wait, and which event should cause the reply?',
  }),
  'several-replies': ({ node, request, replies }: Asked & { replies: number }) => ({
    found: `${node} received \`${request}\` once and sent ${replies} replies.`,
    expected: 'one reply.',
    hint: 'Do you stop after the reply, and remove the request from the waiting ones?',
  }),
  'too-many-steps': ({ steps, ms }: { steps: number; ms: number }) => ({
    found: `The nodes handled ${steps} messages and timers within ${ms} ms, and they did not stop.`,
    expected: 'each request causes only a few messages. Then the nodes wait.',
    hint: 'Which handler always sends another message, or sets a timer of 0 ms?',
  }),
  'wrong-request-id': ({ node, found, expected }: Asked & Values<'found' | 'expected'>) => ({
    found: `${node} received a request with the \`id\` ${expected}. Its reply has the \`id\` ${found}.`,
    expected: 'the reply has the `id` of the request. The client needs it to find its request.',
    hint: 'Do you store `request.id` with the waiting client, and send it back unchanged?',
  }),
  'wrong-reply': ({ node, request, reply, expected }: Asked & { reply: string; expected: ExpectedReply }) => ({
    found: `A client sent \`${request}\` to ${node}. ${node} replied with ${reply}.`,
    expected: `${node} replies with ${expectedReplies(request)[String(reply).includes('expired') && expected === 'done' ? 'written' : expected]}`,
    hint: String(reply).includes('expired')
      ? 'When do you reply `expired`?'
      : request.endsWith('(stale)')
        ? 'Does `onRequest` answer a stale read in every role, and then return?'
        : expected === 'read'
          ? 'When does your leader refuse a read? If it waits for an entry of its own term, where does that entry come from?'
          : 'Which condition chose this reply? Does the reply belong to the entry of this request?',
  }),
  'wrong-value': (read: WrongRead) => ({
    found: replied(read),
    expected: `${read.node} replies with ${formatValue(read.expected)}, because it has applied no ${read.expected === null ? '' : 'other '}write to this key.`,
  }),
  'value-differs-from-log': (read: WrongRead & { write: string | null; index: number }) => ({
    found: replied(read),
    expected: `${read.node} replies with ${formatValue(read.expected)}, as ${read.write ? `after \`${read.write}\` in entry ${read.index}` : 'before the first write to this key'}.${read.request.endsWith('(stale)') ? '' : ' The value of a later committed write to this key is also right.'}`,
    hint: 'Does `apply` execute each new write, and skip each retry? Does each read get its own key, at the right time?',
  }),
  'write-not-visible': (read: WrongRead & { write: string; writer: string; hasSession: boolean }) => ({
    found: `A client sent \`${read.write}\` to the leader ${read.writer}. Later, ${replied(read, 'a')}`,
    expected: `${read.node} replies with ${formatValue(read.expected)}, the result of this write.`,
    hint: read.hasSession
      ? 'Did your code take this new write for a retry? Store a `seq` only in `apply`, after you have compared it.'
      : 'Do you propose this write, and does `apply` execute it unchanged? Can another entry change this key? Does the read use the right key?',
    ...(read.hasSession && { suspect: 'apply' }),
  }),
  'repetition-executed': (read: WrongRead & { write: string }) => ({
    found: `A client sent \`${read.write}\` twice. In between, another client wrote this key. Later, ${replied(read, 'a')}`,
    expected: `${read.node} replies with ${formatValue(read.expected)}, because a repeated write must change nothing.`,
    hint: 'Does `apply` store each new `seq`? When the same `seq` comes again, does `apply` return before it changes the store?',
    suspect: 'apply',
  }),
  'uncommitted-value': (read: WrongRead & { write: string }) => ({
    found: `The write \`${read.write}\` was not committed yet. ${replied(read)}`,
    expected: `${read.node} replies with ${formatValue(read.expected)}, because only a committed write changes the store.`,
    hint: 'Does a handler other than `apply` change `state.kv.machine`?',
  }),
  'outdated-value': (
    read: WrongRead & ReplyDetails & { write: string; writer: string; role: keyof typeof outdatedReaders },
  ) => ({
    found: `The leader ${read.writer} confirmed \`${read.write}\`. Later, ${replied(read, 'a')}`,
    ...outdatedReaders[read.role](read),
    hint: withLeaseHint(outdatedReaders[read.role](read).hint, read),
    ...repliedTwice(read, `outdated data (${formatValue(read.found)})`, 'reads'),
  }),
  'flags-lost': ({ write, found, expected }: Values<'write' | 'field', 'found' | 'expected'>) => ({
    found: `A client sent \`${write}\` with \`flags: ${expected}\` to the leader. A later read returned this value with \`flags: ${found}\`.`,
    expected: `\`flags\` is ${expected}, because a put stores the flags of the client.`,
    hint: 'Does `onRequest` pass the whole write to `propose`, with its `flags`?',
    suspect: 'onRequest',
  }),
  'wrong-write-index': ({ write, index, reply }: Values<'write' | 'reply', 'index'>) => ({
    found: `The leader appended \`${write}\` to its log as entry ${index}. It replied to the client with ${reply}.`,
    expected: `the \`index\` of the reply is ${index}, the index of this entry.`,
    hint: 'Which index does `apply` put into the reply? Did it take this new write for a retry?',
    hintsOf: 'answered-when-applied',
  }),
  'replied-before-commit': ({ write, reply }: Values<'write' | 'reply'>) => ({
    found: `A client sent \`${write}\` to n1. This write was not committed, but n1 replied with ${reply}.`,
    expected:
      'n1 waits until the entry is committed and applied. If n1 crashes now, the next leader may not have this write.',
    hint: 'Which line sends this reply? In which handler does a node know that an entry can no longer be lost?',
  }),
  'result-of-other-write': (values: Asked & Values<'client' | 'otherClient' | 'otherWrite', 'index'>) => ({
    found: `${values.node} confirmed \`${values.request}\` to ${values.client} with the \`index\` ${values.index}. But entry ${values.index} is \`${values.otherWrite}\`, the write of ${values.otherClient}.`,
    expected: `${values.client} gets the result of its own entry. Otherwise, a write that is later lost can get a success.`,
    hint: 'How does `apply` choose the client for a reply? Which value connects that client with the entry?',
    hintsOf: 'answered-when-applied',
    suspect: 'apply',
  }),
  'index-not-higher': ({ request, index, before }: Asked & Values<never, 'index' | 'before'>) => ({
    found: `n1 confirmed a write with the \`index\` ${before}. The next write was \`${request}\`. n1 replied to it with the \`index\` ${index}.`,
    expected: `the \`index\` is higher than ${before}, because this write gets a new entry in the log.`,
    hint: 'Does `onRequest` propose every write? Does `apply` reply only to the client that waits for this `index`?',
    hintsOf: 'answered-when-applied',
  }),
  'not-refused': ({ node, role, request, reply }: Asked & { role: Role['kind']; reply: string | null }) => ({
    found: `A client sent \`${request}\` to the ${role} ${node}. ${node} ${reply === null ? 'did not reply' : `replied with ${reply}`}.`,
    expected: `${node} replies with \`not-leader\` immediately, so that the client can try another node.`,
    hint: '`propose` returns null if the node is not the leader. What do you reply then?',
  }),
  'wrong-leader-named': ({ node, found, expected }: Asked & { found: string; expected: string | null }) => ({
    found: `${node} refused a request with \`not-leader\`. The field \`leader\` of this reply is ${found}.`,
    expected: `\`leader\` is ${expected === null ? 'null, because there is no leader' : `null, or the real leader ${expected}`}. The client tries that node next.`,
    hint: 'Which field of `state` do you put into `leader`? A follower has the leader in `state.role`.',
  }),
  'write-without-client': ({ node, write }: Values<'node' | 'write'>) => ({
    found: `The new leader ${node} proposed \`${write}\`, although no client had sent it a write in this term.`,
    expected: 'a leader proposes a write only for a request. Any other write can destroy the data of a client.',
    hint: 'Which kind of command changes no key?',
  }),
  'follower-appended': ({ node, role }: { node: string; role: Role['kind'] }) => ({
    found: `${node} is a ${role} and appended a client’s write to its log.`,
    expected: 'only a leader appends writes.',
  }),
  'different-reply-to-copy': ({
    request,
    id,
    first,
    second,
    older,
  }: Values<'request' | 'id' | 'first' | 'second'> & { older?: string }) => ({
    found: `A client sent \`${request}\` ${id} and got the reply ${first}. ${older ? `A late copy of the older write ${older} arrived. Then the client repeated \`${request}\`` : 'The client also repeated this write'}. The reply to the repetition was ${second}.`,
    expected: 'the repetition gets the first reply again, because the write is executed only once.',
    hint: id.includes('""')
      ? 'The name of this session is the empty string, which is false in a condition. Do you compare the session with `null`?'
      : older
        ? 'What does `apply` do with a `seq` below the stored one? Such a write must change neither the store nor the session.'
        : 'Does `apply` store the `seq` and the answer of every new write? Does a retry get this answer, and leave the session unchanged?',
    suspect: 'apply',
  }),
  'wrong-after-snapshot': ({ node, request, found, expected }: WrongRead) => ({
    found: `${receivedSnapshot(node)} Later, ${node} replied to \`${request}\` with ${formatValue(found)}.`,
    expected: `${formatValue(expected)}, as in the same test without a snapshot.`,
    hint: snapshotHint,
  }),
  'no-result-after-snapshot': ({ node, request }: Pick<WrongRead, 'node' | 'request'>) => ({
    found: `${receivedSnapshot(node)} Later, ${node} was the leader, but it sent no result for \`${request}\`.`,
    expected: 'a result, as in the same test without a snapshot.',
    hint: snapshotHint,
  }),
  'recent-session-removed': ({ count, found }: { count: number; found: string | null }) => ({
    found: `The test filled \`sessions\` with ${count} sessions. The session that was created first and a new one wrote \`put x=first\`, and a third wrote \`put x=second\`. Then the first two retried. Now x has ${formatValue(found)}.`,
    expected: `x has ${formatValue('second')}, because the last two writes are retries.`,
    hint: 'You need not remove sessions. If you do, remove the least recently used one, and only above 10,000 sessions.',
    suspect: 'apply',
  }),
  'old-session-forgotten': ({
    index,
    found,
    isLateCopy,
  }: {
    index: number;
    found: string | null;
    isLateCopy?: boolean;
  }) => ({
    found: `Session s1 wrote \`put x=first\` in entry 1. Much later, session s2 wrote \`put x=second\`, and entry ${index} repeated the write of s1. Now x has ${formatValue(found)}.`,
    expected: `x has ${formatValue('second')}, because ${isLateCopy ? `entry ${index} is a late copy of an applied write` : 'the last write is a retry. A busy cluster applies this many entries while one client waits'}.`,
    hint: isLateCopy
      ? 'Here, s1 had written many more times, the term was much higher, and many entries were committed at once. Does your `apply` depend on one of these?'
      : 'Does your `apply` remove a session because of its age, or at certain indexes?',
    suspect: 'apply',
  }),
  'session-forgotten': ({
    write,
    seq,
    last = 1,
    session = 's1',
    found,
    expected,
  }: Omit<WrongRead, keyof Asked> & Values<'write', 'seq'> & { last?: number; session?: string }) => ({
    found: `Session ${session} wrote with \`seq\` ${last}. Then about 250 other sessions wrote. Then ${session} sent \`${write}\` with \`seq\` ${seq}. Now x has ${formatValue(found)}.`,
    expected: `x has ${formatValue(expected)}, because the last write of ${session} is ${seq === last ? 'a repetition' : 'new'}.`,
    hint: 'When does your state machine remove a session, or consider it unknown?',
    suspect: 'apply',
  }),
  'transaction-write-lost': ({ index, key }: Values<'key', 'index'>) => ({
    found: `Entry ${index} is a transaction with \`put x=a\` and \`put y=a\`. n1 applied it, but the key ${key} does not have the value "a".`,
    expected: 'both writes are executed. The node calls `apply` once for each write, with the same `index`.',
    hint: 'Does `apply` skip a write because of its `index` or its `seq`? A write without a session is never a repetition.',
    suspect: 'apply',
  }),
  'expired-session': ({ client, request }: { client: string; request: string }) => ({
    found: `${client} sends one write at a time and waits for its result. But the reply to \`${request}\` was \`expired\`.`,
    expected: 'the client gets the result of its write, because its session is still in use.',
    hint: 'When does your state machine remove a session, or consider it unknown?',
  }),
  'not-linearizable': () => ({
    found: 'The replies to the listed requests contradict each other.',
    expected:
      'the cluster replies like a single store that executes each request at most once, at one moment between the request and its reply. A write with the reply `unknown` may also be executed later.',
    hint: 'Look for an outdated read, a write that was executed twice, or a write that was confirmed but never committed.',
  }),
  'not-decided': ({ why }: { why: string }) => ({
    found: `The checker could not decide whether the replies are consistent. ${why}`,
    expected: 'a history that can be checked. A milestone passes only with a clear result.',
  }),
} satisfies MistakeTexts;

const receivedSnapshot = (node: string): string =>
  `${node} received a snapshot: a copy of the leader’s \`state.kv.machine\`.`;

const snapshotHint =
  'Keep all keys and sessions in `state.kv.machine`. A snapshot does not update your other fields or counters, and it removes old commands from `state.log`.';

const formatValue = (value: string | null): string => (value === null ? 'no value' : `the value ${quote(value)}`);

const replied = ({ node, request, found }: WrongRead, article = 'A'): string =>
  `${article} client sent \`${request}\` to ${node}. ${node} replied with ${formatValue(found)}.`;

/** Returns which rule requires a reply to a request. `role`: what the node was while the request waited. */
export function whyReply(request: string, role = 'leader', isRetry = false): keyof typeof missingReplies {
  if (request.endsWith('(stale)')) return 'stale';
  if (role === 'deposed' || role === 'other' || role === 'new') return role;
  if (isRetry) return 'retry';
  return /^(get|list)/.test(request) ? 'read' : 'write';
}

const missingReplies = {
  stale: {
    expected: 'every node answers a stale read immediately, from its own data.',
    hint: 'Does `onRequest` reply to a stale read without any other condition?',
  },
  deposed: {
    expected: 'a leader that steps down replies to all waiting clients, so that they can try another node.',
    hint: 'Does `onDeposed` reply to every item of `state.kv.writes` and `state.kv.reads`?',
    suspect: 'onDeposed',
  },
  other: {
    expected: 'a node that is not the leader replies with `not-leader`, so that the client can try another node.',
    hint: '`propose` returns null if the node is not the leader. What do you reply then?',
    suspect: 'onRequest',
  },
  new: {
    expected: 'the leader commits an entry of its own term, and then answers the read. It has not committed one.',
    hint: 'Which entry of its own term can this leader commit if no client writes? Where does your code propose it?',
    suspect: 'onElected',
  },
  read: {
    expected: 'the leader answers the read, because it can reach a majority of the nodes.',
    hint: 'Does the read enter `state.kv.reads`, and stay until it is answered? Does the code that answers it also run for a no-op?',
    suspect: 'onRequest',
  },
  retry: {
    expected: 'the leader also replies to a retry, because the client may not have received the first reply.',
    hint: 'Does `apply` also reply to a retry, with `latest.answer`? Does `onRequest` propose a retry too?',
  },
  write: {
    expected: 'the leader commits the write and replies, because it can reach a majority of the nodes.',
    hint: 'Does `onRequest` propose this write, and store its client? Does `apply` reply for each kind of write? Does it find this client, or an old item in `state.kv.writes`?',
  },
};

/** Replaces the text of a wrong reply if the same request already had a reply. */
export const repliedTwice = (
  { node, request, firstReply }: ReplyDetails,
  second: string,
  list: 'reads' | 'writes',
): MistakeText | undefined =>
  firstReply === undefined
    ? undefined
    : {
        found: `${node} replied twice to \`${request}\`: first with ${firstReply}, and then with ${second}.`,
        expected: `${node} sends only one reply. If the first one is lost, the client believes the second one, which is wrong.`,
        hint: `Which line sends each reply? Does \`onDeposed\` empty \`state.kv.${list}\`, so that \`apply\` cannot reply again?`,
      };

/** Returns the hint for a read that was answered too early. A file can also keep its lease in a field of its own. */
export function withLeaseHint(hint: string, { request, hasLease, hasRounds }: ReplyDetails): string {
  if (!request.endsWith('(default)')) return hasLease ? `${hint} A lease is only for default reads.` : hint;
  return hasLease
    ? `The lease in \`state.kv.leaseUntil\` had not ended. Does it last at most \`electionTimeout.min\`, and end in \`onDeposed\`? Only a leader that has applied an entry of its term may use it.`
    : `${hint}${hasRounds ? ' If you use a lease, check when it begins and ends.' : ''}`;
}

export const noOpHint =
  'Which line sends this reply? Does every read that is not stale wait for its own no-op, with no reply before that?';

const outdatedReaders = {
  replaced: ({ node, hasRounds }: ReplyDetails) => ({
    expected: `${node} waits or refuses the read. ${node} is an old leader, so its data is outdated.`,
    hint: hasRounds
      ? 'Which line sends this reply? Did more than half of the nodes, all still in this term, confirm a round that began after this read arrived?'
      : noOpHint,
  }),
  new: ({ node }: ReplyDetails) => ({
    expected: `${node} waits until it has applied this write. ${node} is a new leader, so it may not know yet which entries are committed.`,
    hint: 'Does every read that is not stale wait until the leader has applied an entry of its own term?',
  }),
  other: ({ node }: ReplyDetails) => ({
    expected: `${node} replies with \`not-leader\`. ${node} is not the leader, so its data can be outdated.`,
    hint: 'Does `onRequest` refuse every read that is not stale if this node is not the leader?',
  }),
};

const expectedReplies = (request: string) => ({
  unknown: '`unknown`, because it stepped down while the write was waiting.',
  read: `\`read\` and the pairs, because ${request.endsWith('(stale)') ? 'every node answers a stale read' : 'it is the leader and can reach a majority'}.`,
  written: '`written`, because it is the leader and can commit the write.',
  done: `\`written\` and \`done: true\`, because ${request.includes('(cas') ? 'the `cas` matches when the entry is applied' : 'a write without `cas` always succeeds'}.`,
  refused:
    '`written` and `done: false`, because the `cas` differs from the key’s `modifyIndex` when the entry is applied.',
  'read-result': '`read` or `not-leader`, because the request is a read.',
  'write-result': '`written`, `unknown` or `not-leader`, because the request is a write.',
});

export type ExpectedReply = keyof ReturnType<typeof expectedReplies>;

type Asked = Values<'node' | 'request'>;

type Unanswered = Asked & { ms: number; role?: 'leader' | 'new' | 'deposed' | 'other'; isRetry?: boolean; clue?: Clue };

export type ReplyDetails = Asked & { firstReply?: string; hasLease?: boolean; hasRounds?: boolean };

/** Null: the key has no value. */
export type WrongRead = Asked & { found: string | null; expected: string | null };
