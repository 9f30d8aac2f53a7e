/** The messages about mistakes of leaders and clusters, in English. */

import type { MistakeTexts } from '../../../texts/texts.ts';
import type { Values } from '../../../texts/values.ts';
import { noOpHint, type ReplyDetails, repliedTwice, withLeaseHint } from './clients.en.ts';

export const leaders = {
  'no-election': ({ nodes }: { nodes: string }) => ({
    found: `${nodes} started several elections and got every vote, but no node is the leader.`,
    expected: 'a node that gets every vote becomes the leader.',
    hint: 'This test uses the reference solution for the election. Where does your code change `role`, `currentTerm` or `log`?',
  }),
  'unsure-write-refused': ({ node, write, reply, ...details }: ReplyDetails & Values<'write' | 'reply'>) => ({
    found: `${node} appended \`${write}\` to its log, and later replied with \`not-leader\`. But the cluster committed this write.`,
    expected: `${node} replies only with \`unknown\`, because \`not-leader\` promises that this attempt never changes the store.`,
    hint: 'Which answer does a waiting write get, for example in `onDeposed`?',
    ...repliedTwice({ node, ...details }, reply, 'writes'),
  }),
  'lost-write-confirmed': ({ node, write, reply, ...details }: ReplyDetails & Values<'write' | 'reply'>) => ({
    found: `The leader ${node} appended \`${write}\`, but never committed it. Then ${node} stepped down. It replied to the client with ${reply}.`,
    expected: `${node} replies with \`unknown\`, because the next leader can replace this entry.`,
    hint: 'What does `onDeposed` reply to the waiting writes? Does it empty `state.kv.writes`?',
    ...repliedTwice({ node, ...details }, reply, 'writes'),
  }),
  'unknown-write-confirmed': ({ node, client, id, index }: Values<'node' | 'client' | 'id', 'index'>) => ({
    found: `${node} replied to ${client} that write ${id} of this client was applied at index ${index}, but no committed entry contains this write.`,
    expected:
      'a node replies with `written` only after this write is committed. Before that, the write can still be lost.',
    hint: 'Which handler sent this reply, for which entry? Does `propose` get the request’s `id`?',
    rule: 'Raft §5.3, §8',
  }),
  'copy-executed': ({ node, client, id, index, first }: Values<'node' | 'client' | 'id', 'index' | 'first'>) => ({
    found: `${node} replied to ${client} that write ${id} of this client was applied at index ${index}, but this write was already applied at index ${first}.`,
    expected: 'the first reply again, because the write is executed only once.',
    rule: 'Raft §8: exactly-once semantics',
  }),
  'outdated-read': ({
    node,
    client,
    found,
    expected,
  }: Values<'node' | 'client' | 'expected'> & { found: string | null }) => ({
    found: `A leader confirmed \`put x=${expected}\`. Later, ${client} read x from ${node}. ${node} replied with ${found === null ? 'no value' : `the older value "${found}"`}.`,
    expected: `the reply contains "${expected}" or a newer value, because the read is not a stale read, and no valid lease covers it.`,
    rule: 'Raft §8: read-only operations',
    hint: 'Another leader may have been elected. What proves that this node was still the leader when the read arrived?',
  }),
  'wrong-known-leader': ({ node, found }: Values<'node' | 'field'> & { found: boolean }) => ({
    found: `${node} ${found ? 'does not know' : 'knows'} the leader of its current term. It answered a read with \`knownLeader: ${found}\`.`,
    expected: `\`knownLeader\` is ${!found}. Only a candidate, or a follower with \`leader: null\`, does not know the leader.`,
    hint: 'Which part of `state.role` shows the leader of the current term? Check all three roles.',
  }),
  'wrong-last-contact': ({
    node,
    found,
    least,
    most,
  }: Values<'node' | 'field', 'most'> & Record<'found' | 'least', number | null>) => ({
    found: `${node} ${least === null ? 'has received no message from a leader since it started' : most === 0 ? 'is the leader' : `received the last message from a leader ${least} to ${most} ms ago`}. It answered a read with \`lastContact: ${found}\`.`,
    expected: `\`lastContact\` is ${least === null ? 'null, because there was no contact' : most === 0 ? '0 on a node with the role of the leader' : 'the number of milliseconds since this message'}.`,
    hint: 'How do you calculate `lastContact` on a leader, on other nodes, and when `state.lastContact` is null?',
  }),
  'later-reads-delay-earlier': ({ reads }: { reads: number }) => ({
    found: `The leader n1 received ${reads} consistent reads, one after the other. n1 has still not answered the first read.`,
    expected: 'n1 answers the first read while the others arrive. Later reads must not delay it.',
    hint: 'Does a new read start a new round, restart the timer, or get its reply before the earlier reads?',
  }),
  'question-for-each-read': ({ reads, questions }: { reads: number; questions: number }) => ({
    found: `The leader n1 received ${reads} consistent reads at the same time. n1 sent ${questions} \`ConfirmLeader\` messages.`,
    expected: 'n1 sends only a few messages, because one round confirms all waiting reads.',
    hint: 'The timer `confirm` can start one round for many reads. Where do you send ConfirmLeader?',
  }),
  'outdated-round-confirmed': () => ({
    found:
      'n3 replied to a `ConfirmLeader` of an older term. Its sender n1 had restarted, and counted the reply for a new round. So n1 answered a consistent read after another leader had changed the value.',
    expected: '`onConfirmLeader` ignores a message of an older term, because a restarted leader reuses round numbers.',
  }),
  'read-without-majority': ({
    request,
    reached,
    size,
    reads,
    ...details
  }: ReplyDetails & { reached: number; size: number; reads?: number }) => ({
    found: reads
      ? `The leader n1 got ${reads} reads at once. n1 answered \`${request}\` before any follower had replied.`
      : `The leader n1 could reach only ${reached} of ${size} nodes, including itself. Then a client sent \`${request}\`. n1 answered this read.`,
    expected: `n1 waits until ${Math.floor(size / 2) + 1} of ${size} nodes confirm that it is still the leader. Otherwise, a newer leader may already have changed the value.`,
    hint: withLeaseHint(
      details.hasRounds
        ? 'Does this read wait for a new round? Each node counts once, and more than half are needed.'
        : noOpHint,
      { request, ...details },
    ),
  }),
  'lease-too-long': ({ ms, most }: Values<never, 'ms' | 'most'>) => ({
    found: `The old leader n1 was disconnected, and a new leader wrote x=new. n1 still answered \`get x (default)\` with its outdated data.`,
    expected: `n1 waits for a new round, because it has no lease. A lease lasts ${most} ms from the start of a confirmed round. On the clock of n1, no such round started in the last ${ms} ms.`,
    hint: 'Where do you set the end of the lease, and where do you check it? Count from the first `ConfirmLeader` of a confirmed round, not from the replies.',
    hintsOf: 'default-reads',
  }),
  'answered-without-majority': ({ replies }: { replies: number }) => ({
    found: `Three of five nodes were down. During this time, ${replies} writes and consistent reads were answered.`,
    expected: 'no write and no consistent read succeeds, because each needs a majority.',
  }),
  'committed-without-majority': ({ before, after }: { before: number; after: number }) => ({
    found: `Three of five nodes were down, and the \`commitIndex\` moved from ${before} to ${after}.`,
    expected: '`commitIndex` stays the same, because nothing can be committed without a majority.',
  }),
  'no-leader': ({ ms }: { ms: number }) => ({
    found: `Five healthy nodes have no leader after ${ms} ms.`,
    expected: 'five healthy nodes elect a leader.',
    hint: 'The election is the reference solution, unless `--lineup` names another file. Where does your code change `role`, `currentTerm` or a timer?',
  }),
  'no-service': ({ situation }: { situation: Situation }) => ({
    found: `${situations[situation]} For some time, no write and no read from the leader was answered.`,
    expected: 'the cluster serves its clients, because a majority works and its nodes can reach each other.',
  }),
  'logs-differ': ({ first, second, index }: { first: string; second: string; index: number }) => ({
    found: `${first} and ${second} committed different entries at index ${index}.`,
    expected: 'all nodes commit the same entry at the same index.',
  }),
} satisfies MistakeTexts;

const situations = {
  healthy: 'All five nodes work.',
  'leader-down': 'The leader is down, and four nodes work.',
  restarted: 'All five nodes work again.',
};

export type Situation = keyof typeof situations;
