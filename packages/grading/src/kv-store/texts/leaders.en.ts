/** The messages about mistakes of leaders and clusters, in English. */

import type { Values } from '../../raft/texts/values.ts';
import type { MistakeTexts } from '../../texts/texts.ts';

export const leaders = {
  'no-election': ({ nodes }: { nodes: string }) => ({
    found: `${nodes} started several elections and got every vote, but no node is the leader.`,
    expected:
      'a leader. This test uses the reference solution for the election, so your code must have changed `role`, `currentTerm` or `log`.',
  }),
  'unsure-write-refused': ({ node, write }: { node: string; write: string }) => ({
    found: `${node} appended \`${write}\`, lost its role and replied \`not-leader\`. Then n2 committed the same entry.`,
    expected: '`unknown`. `not-leader` promises that the write was not executed.',
  }),
  'lost-write-confirmed': ({
    node,
    write,
    client,
    reply,
  }: {
    node: string;
    write: string;
    client: string;
    reply: string;
  }) => ({
    found: `${node} appended \`${write}\` of ${client} without a majority, and a newer leader replaced the entry. But ${node} replied with ${reply}.`,
    expected: '`unknown`, because the old leader cannot know whether the write was executed.',
  }),
  'unknown-write-confirmed': ({ node, client, id, index }: Values<'node' | 'client' | 'id', 'index'>) => ({
    found: `${node} replied to ${client} that write ${id} of this client was applied at index ${index}, but no committed entry contains this write.`,
    expected: '`unknown`, or no reply yet.',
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
  }: {
    node: string;
    client: string;
    found: string | null;
    expected: string;
  }) => ({
    found: `${client} read x after \`${expected}\` was confirmed, and ${node} replied with ${found ?? 'no value'}.`,
    expected: `${expected}, or a later value.`,
    rule: 'Raft §8: read-only operations',
    hint: 'Another leader may have been elected. What proves that this node was still the leader when the read arrived?',
  }),
  'wrong-known-leader': ({ node, found }: { node: string; found: boolean }) => ({
    found: `${node} answered a read with \`knownLeader\` ${found}.`,
    expected: `${!found}, because ${node} ${found ? 'does not know' : 'knows'} the leader of its term.`,
    hint: 'Which part of `state.role` shows the leader of the current term? Check all three roles.',
  }),
  'wrong-last-contact': ({
    node,
    found,
    least,
    most,
  }: {
    node: string;
    found: number | null;
    least: number | null;
    most: number;
  }) => ({
    found: `${node} answered a read with \`lastContact\` ${found}.`,
    expected:
      least === null
        ? `null, because ${node} has received no message from a leader since it started.`
        : `${least === most ? least : `${least} to ${most}`}, the milliseconds since the last message from the leader. The leader itself reports 0.`,
    hint: 'Compare `lastContact` in your reply with `world.now`. What does a leader report? What does a node report that has never heard from a leader?',
  }),
  'later-reads-delay-earlier': ({ reads }: { reads: number }) => ({
    found: `${reads} consistent reads arrived at n1, the leader, one after the other. The first one is still not answered.`,
    expected: 'later reads do not delay earlier ones.',
    hint: 'Does a new read start a new round, restart the timer, or get its reply before the earlier reads?',
  }),
  'question-for-each-read': ({ reads, questions }: { reads: number; questions: number }) => ({
    found: `${reads} consistent reads arrived at the same time, and n1 sent ${questions} ConfirmLeader messages.`,
    expected: 'one round of requests for all waiting reads.',
    hint: 'The timer `confirm` can start one round for many reads. Where do you send ConfirmLeader?',
  }),
  'read-without-majority': ({ request, reached, size }: { request: string; reached: number; size: number }) => ({
    found: `n1, the leader, could reach only ${reached} of ${size} nodes, including itself. It still answered \`${request}\`.`,
    expected:
      'the read waits until more than half of the nodes confirm the leader. Earlier confirmations no longer count.',
    hint: 'Which nodes did you count for this read, and when did they reply? Each counts once, and exactly half is not a majority.',
  }),
  'lease-too-long': ({ ms, most }: { ms: number; most: number }) => ({
    found: `n1 answered a default read with the old value, although a newer leader had overwritten it. No majority had confirmed a round that n1 began in the last ${ms} ms.`,
    expected: `n1 waits for a new round, because a lease ends ${most} ms after its round began.`,
    hint: 'A lease starts when the round is first sent, and needs a majority. Where do you set its end, and where do you check it? Without a lease, does a read wait for the next round?',
    hintsOf: 'default-reads',
  }),
  'answered-without-majority': ({ replies }: { replies: number }) => ({
    found: `Three of five nodes were down. During this time, ${replies} writes and consistent reads were answered.`,
    expected: 'none, because they need a majority.',
  }),
  'committed-without-majority': ({ before, after }: { before: number; after: number }) => ({
    found: `Three of five nodes were down, and the \`commitIndex\` moved from ${before} to ${after}.`,
    expected: '`commitIndex` stays the same, because nothing can be committed without a majority.',
  }),
  'no-leader': ({ ms }: { ms: number }) => ({
    found: `Five healthy nodes have no leader after ${ms} ms.`,
    expected:
      'a leader. The election is the reference solution, unless `--lineup` names another file. So check where your code changes `role`, `currentTerm` or a timer.',
  }),
  'no-service': ({ situation }: { situation: Situation }) => ({
    found: `${situations[situation]} For some time, no write and no read from the leader was answered.`,
    expected: 'the cluster serves its clients, because a majority works.',
  }),
  'logs-differ': ({ first, second, index }: { first: string; second: string; index: number }) => ({
    found: `${first} and ${second} committed different entries at index ${index}.`,
    expected: 'the same entry.',
  }),
} satisfies MistakeTexts;

const situations = {
  healthy: 'All five nodes work.',
  'leader-down': 'The leader is down, and four nodes work.',
  restarted: 'All five nodes work again.',
};

export type Situation = keyof typeof situations;
