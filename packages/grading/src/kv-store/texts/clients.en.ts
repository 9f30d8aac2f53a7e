/** Mistakes in replies to clients, in English. Requests are written as `put x=1 (cas 7)` and `get x (stale)`. */
import type { Role } from '@weekend/raft';
import type { Values } from '../../raft/texts/values.ts';
import type { MistakeTexts } from '../../texts/texts.ts';

export const clients = {
  'no-reply': ({ node, request, ms }: Asked & { ms: number }) => ({
    found: `A client sent \`${request}\` to ${node}. ${node} did not reply to its last attempt${ms === 0 ? '' : ` within ${ms} ms`}.`,
    expected: ms === 0 ? 'a reply immediately, from its own data.' : 'a reply.',
    hint: /consistent|default/.test(request)
      ? 'What does this read still wait for: its no-op in `apply`, a round that a majority confirms, an entry of this term, or later writes? Does it stay in your list until it gets a reply, also when the leader steps down?'
      : 'Follow this request through your handlers. Which handler should reply: `onRequest`, `apply` or `onDeposed`? Does that handler still find the client?',
  }),
  'client-without-reply': ({ client, request, ms }: { client: string; request: string; ms: number }) => ({
    found: `${client} sent \`${request}\` and has no reply ${ms} ms after the last fault.`,
    expected: 'every client gets a reply, because a majority works again.',
    hint: 'Follow this request through your handlers. Where does it wait, and which event should cause the reply? Does that event happen?',
  }),
  'several-replies': ({ node, request, replies }: Asked & { replies: number }) => ({
    found: `${node} received \`${request}\` once and sent ${replies} replies.`,
    expected: 'one reply.',
    hint: 'Do you stop after the reply, and remove the request from the waiting ones?',
  }),
  'too-many-steps': ({ steps, ms }: { steps: number; ms: number }) => ({
    found: `The cluster took ${steps} steps within ${ms} ms.`,
    expected: 'a few messages per request. Then the nodes wait for the next message or timer.',
    hint: 'Which handler always sends another message, or sets a timer of 0 ms?',
  }),
  'wrong-request-id': ({ node, found, expected }: { node: string; found: string; expected: string }) => ({
    found: `${node} replied with the id ${found} to a request with the id ${expected}.`,
    expected: 'the id of the request. The client needs it to find its request.',
    hint: 'Do you store `request.id` with the waiting client, and send it back unchanged?',
  }),
  'wrong-reply': ({ node, request, reply, expected }: Asked & { reply: string; expected: ExpectedReply }) => ({
    found: `${node} replied to \`${request}\` with ${reply}.`,
    expected: expectedReplies[expected],
    hint: String(reply).includes('expired')
      ? 'When do you reply `expired`? Every node must remember the sessions, also after an election.'
      : String(request).endsWith('(stale)') && /not-leader|unknown/.test(reply)
        ? 'Every node answers a `stale` read from its own data. Do you check the mode before the role?'
        : 'Read `Answer` in `client-messages.ts`. Which condition chose this reply, and does it belong to this request?',
  }),
  'wrong-value': ({ node, request, found, expected }: Asked & { found: string | null; expected: string | null }) => ({
    found: `${node} replied to \`${request}\` with ${formatValue(found)}.`,
    expected: `${formatValue(expected)}, the result of the writes before this request.`,
    instead: formatValue(expected),
  }),
  'wrong-write-index': ({ write, index, reply }: { write: string; index: number; reply: string }) => ({
    found: `\`${write}\` is entry ${index} of the log, but the reply is ${reply}.`,
    expected: `\`index\` is ${index}.`,
    hint: '`apply` receives the index of the entry. Which index do you put into the reply? A write without a session is never a copy.',
    hintsOf: 'answered-when-applied',
  }),
  'replied-before-commit': ({ write, reply }: { write: string; reply: string }) => ({
    found: `Only two of five nodes stored the entry of \`${write}\`, and n1 already replied with ${reply}.`,
    expected: 'no reply until the entry is committed and applied. Before that, it can still be lost.',
  }),
  'writes-out-of-order': ({ writes, indexes }: { writes: number; indexes: string }) => ({
    found: `${writes} writes arrived one after the other. The replies contain the indexes ${indexes}.`,
    expected: 'each reply contains the index of its own entry, in this order.',
    hint: '`propose` returns the index of the entry. How does `apply` find the client that waits for this index? Does `onRequest` reply to a write itself?',
    hintsOf: 'answered-when-applied',
  }),
  'not-refused': ({ node, role, request, reply }: Asked & { role: Role['kind']; reply: string | null }) => ({
    found: `${node} is a ${role}. It received \`${request}\` and ${reply === null ? 'did not reply' : `replied with ${reply}`}.`,
    expected: '`not-leader` immediately, so that the client can try another node.',
    hint: '`propose` returns null on other nodes than the leader. What do you reply then, and which field names the leader?',
  }),
  'wrong-leader-named': ({ node, found, expected }: { node: string; found: string; expected: string | null }) => ({
    found: `${node} is not the leader and named ${found} as the leader.`,
    expected: expected === null ? 'null, because it does not know a leader.' : `${expected}, or null.`,
    hint: '`propose` returns null on other nodes than the leader. What do you reply then, and which field names the leader?',
  }),
  'follower-appended': ({ node, role }: { node: string; role: Role['kind'] }) => ({
    found: `${node} is a ${role} and appended a client’s write to its log.`,
    expected: 'only a leader appends writes.',
  }),
  'different-reply-to-copy': ({ request, id, first, second }: Values<'request' | 'id' | 'first' | 'second'>) => ({
    found: `\`${request}\` arrived twice with the same id ${id}. The first reply was ${first}, but a later reply was ${second}.`,
    expected: 'the same reply both times, because the write is executed only once.',
    hint: id.includes('""')
      ? 'The name of this session is the empty string, which is false in a condition. Do you compare the session with `null`?'
      : 'A copy has the same `seq` as the stored write. Does `apply` recognise an equal `seq`, and return the stored reply?',
    suspect: 'apply',
  }),
  'forgotten-session': ({ request, id, others, found, expected }: Forgotten) => ({
    found: `Session s1 wrote, and then ${others} other sessions. After that, \`${request}\` arrived with the id ${id}, and now x=${found}.`,
    expected: `x=${expected}. The state machine remembers the last write of s1, because the client can still repeat it.`,
    hint: 'When does your state machine remove a session, or consider it unknown?',
  }),
  'transaction-write-lost': ({ index, key }: Values<'key', 'index'>) => ({
    found: `Entry ${index} is a transaction with \`put x=a\` and \`put y=a\`. After it, \`get ${key}\` did not return "a".`,
    expected: 'both writes are executed. The node calls `apply` once for each write, with the same `index`.',
    hint: 'Does `apply` skip a write because of its `index` or its `seq`? A write without a session is never a copy.',
  }),
  'expired-session': ({ client, request }: { client: string; request: string }) => ({
    found: `${client} sends one write at a time and waits for its result. But the reply to \`${request}\` was \`expired\`.`,
    expected: 'the result of the write.',
    hint: 'When does your state machine remove a session, or consider it unknown?',
  }),
  'not-linearizable': () => ({
    found: 'The replies in these events contradict each other. No order of the requests explains them.',
    expected: 'replies as from a single store that executes one request after the other.',
    hint: 'Which reply in the events contradicts the others? Look for an outdated read, a write that was executed twice, or a write that was confirmed but never committed.',
  }),
  'not-decided': ({ why }: { why: string }) => ({
    found: `The checker could not decide whether the replies are consistent. ${why}`,
    expected: 'a history that can be checked. A milestone passes only with a clear result.',
  }),
} satisfies MistakeTexts;

const formatValue = (value: string | null): string => (value === null ? 'no value' : `"${value}"`);

const expectedReplies = {
  unknown: '`unknown`, because this node stepped down while the write was waiting.',
  read: '`read` with an array of pairs.',
  written: '`written`.',
  done: '`written` with `done` true.',
  refused: '`written` with `done` false.',
  'read-result': 'a reply to a read.',
  'write-result': 'a reply to a write.',
};

export type ExpectedReply = keyof typeof expectedReplies;

interface Asked {
  node: string;
  request: string;
}

interface Forgotten {
  request: string;
  id: string;
  others: number;
  found: string | null;
  expected: string;
}
