/** The messages about mistakes in stage 02, in English. */

import type { MistakeTexts } from '../../../texts/texts.ts';
import type { Values } from '../../../texts/values.ts';
import type { NotCausal } from '../not-causal.ts';
import { because, type Reason } from './reasons.en.ts';
import { hintFor, type TopicHints } from './topics.ts';
import { type Violation, violations } from './violations.en.ts';

/** A request that a client sent to a replica. */
type Sent = Values<'client' | 'node' | 'key' | 'request'> & { reason: Reason };
type Compared = Values<'found' | 'expected'>;
type Verdict = { found: string; expected: boolean; operations: number; reason: Reason | null };

const hints: TopicHints = {
  time: 'Look at the `time` that your Put handler gives a new version. Is it always higher than the time of the stored version?',
  empty: '`||` and `if (value)` treat an empty string as missing. `??` replaces only `null` and `undefined`.',
  deletion: 'A deletion is a write of `null`. Does your code store it, send it and keep it like every other write?',
  copy: 'A message arrived twice. How does your handler recognize the copy, even much later?',
  merge: 'A version arrives for a key that already has one. Which function decides between the two?',
  delivery: 'Does your code send this write to every replica? Does the receiver store it, also if the key is new?',
  forwarding: 'Does your gossip contain every version, also deletions and the writes of other replicas?',
  entry: 'Does your Put handler store the version under its key? Does your Get handler reply with its `value`?',
  session:
    'Does each request wait until the replica has all writes in `after`? Does the `after` of each reply include all that the client has seen?',
  reply: 'Which replica replies to a write, and what must it have applied before?',
  view: 'Each message has the number of its view. Which of your handlers compare it with `state.view`?',
  version:
    'Does the receiver store exactly the version that `newest` chooses? Does every write reach it, even one with an equal value?',
  clock:
    'Does `state.applied` count each write exactly once? Do you check all of `state.early` again after each applied update?',
  served: 'Does a request stay in `state.waiting` after you have replied to it?',
  early:
    'Do you keep all writes that arrive too early, and apply them in the order of their numbers? One message can complete several writes.',
  identity: 'How does the sequencer recognize a repeated Forward? Can two different writes look the same there?',
  confirmation:
    'Which number may the backup confirm if a write is missing? Does the primary reply only to the writes up to the confirmed number?',
  order:
    'Confirmations can arrive in any order. Does `onReplicated` complete all writes up to the confirmed number, lowest number first?',
  failover: 'Does each write get a new number, and does the backup apply it? Does `onView` keep the data?',
  alone:
    'Without a backup, no confirmation arrives. Which handler completes new writes, and which completes all waiting ones?',
  immediate: 'This request must not wait. Does its handler always send a `Reply` with the `id` of the request?',
  shared: 'Do you store data in a variable outside `state`? All replicas share such a variable.',
  value:
    'The register starts with `null`. Does your search compare and remember values exactly, so that 1 and "1" differ?',
  search:
    'Does your search try every operation that can come next, and use each only once? Does it undo a failed attempt completely?',
  overlap: 'One operation ends when another one starts. Does your comparison use `<` or `<=`?',
  outcome: 'Read the comments at `fail` and `info` in `history.ts`. When can each of these operations take effect?',
  cas: 'When does a `cas` write? Does your code compare this with the recorded result?',
};

const orderReasons: Readonly<Record<string, string>> = {
  equal: 'each replica has the same count in `a` and in `b`',
  before: '`b` has a higher count for at least one replica, and `a` has no higher count',
  after: '`a` has a higher count for at least one replica, and `b` has no higher count',
  concurrent: '`a` has a higher count for one replica, and `b` has a higher count for another replica',
};

const modelReasons: Readonly<Record<string, string>> = {
  linearizable: 'A valid order exists that also follows the times of the operations.',
  sequential:
    'If the operations follow their times, no order is valid. If only each process keeps its own order, a valid order exists.',
  causal:
    'No order of all operations both keeps the order of each process and explains every read. But each process on its own has a valid order in which causes come first.',
  eventual: 'The history is not causal: if causes come first, no order explains the reads of some process.',
};

function notCausal(v: NotCausal): string {
  if (v.why === 'never-written') return `Read ${v.read} returns a value that no operation writes.`;
  const rule = 'An operation causes the later operations of its process. A write causes each read of its value.';
  if (v.why === 'reads')
    return `${rule} If causes come first, then reads ${v.reads.join(' and ')} need different orders of the writes.`;
  const steps = v.chain.slice(1).map((next, i) => `${v.chain[i]} causes ${next}`);
  const causes = `${rule} Here, operation ${steps.join(', ')}.`;
  if (v.why === 'circle') return `${causes} This is a circle, so no order can put all causes first.`;
  return v.why === 'null'
    ? `${causes} So write ${v.write} comes before read ${v.read}, and this read must not return null.`
    : `${causes} So write ${v.write} replaces the value of write ${v.source} before read ${v.read}. But read ${v.read} returns the replaced value.`;
}

export const mistakes = {
  // Functions that return a result
  'argument-changed': ({ name, path }: { name: string; path: string }) => ({
    found: `\`${name}\` changed \`${path}\`, which belongs to one of its arguments.`,
    expected: 'the arguments stay unchanged, because the caller still uses them.',
    hint: 'Which line assigns to a field of an argument? Copy the object before you change it.',
  }),
  'other-version': ({ a, b, result }: { a: string; b: string; result: string }) => ({
    found: `\`newest\` received the versions ${a} and ${b}, and returned ${result}.`,
    expected: 'one of the two versions, unchanged. A replica stores this result, and compares it again later.',
    hint: 'Does every path through `newest` return `a` or `b`?',
  }),
  'older-version-wins': ({ a, b }: { a: string; b: string }) => ({
    found: `The test called \`newest\` with \`a\` = ${a} and \`b\` = ${b}. \`newest\` returned the version with the lower time.`,
    expected: '`newest` returns the version with the higher time. That write is the later one.',
    hint: 'Do you compare the two times first, as plain numbers? The writer matters only if the times are equal.',
  }),
  'write-not-newer': ({ oldTime, newTime }: { oldTime: number; newTime: number }) => ({
    found: `\`onEventualPut\` gave a new version the \`time\` ${newTime}, but the stored version had the \`time\` ${oldTime}. Both writes arrived in the same millisecond.`,
    expected:
      'the new version has a higher `time`. Otherwise, a replica that has the old version can bring it back, and the write is lost.',
    hint: 'Which `time` does your new version get if the stored `time` equals `world.now`, or is higher?',
  }),
  'order-of-arguments': ({ a, b, first }: Values<'a' | 'b' | 'first' | 'second'>) => ({
    found: `Version A is ${a}. Version B is ${b}. \`newest(A, B)\` returned ${first === a ? 'A' : 'B'}, but \`newest(B, A)\` returned ${first === a ? 'B' : 'A'}.`,
    expected: 'both calls return the same version, because replicas receive versions in different orders.',
    hint: 'If the times are equal, does your code compare the whole names in `writer`?',
  }),
  'no-total-order': ({ a, b, c, first, second }: Values<'a' | 'b' | 'c' | 'first' | 'second'>) => ({
    found: `Of the versions ${a}, ${b} and ${c}, either ${first} or ${second} wins. This depends on which two versions are compared first.`,
    expected: 'one order for all versions, so that the same one always wins.',
    hint: 'Which rule decides if the times are equal? Check that it cannot form a circle: a before b, b before c, c before a.',
  }),
  'wrong-clock-order': ({ a, b, found, expected }: Values<'a' | 'b' | 'found' | 'expected'>) => ({
    found: `The test called \`compareClocks\` with \`a\` = ${a} and \`b\` = ${b}. \`compareClocks\` returned ${found}.`,
    expected: `"${expected}", because ${orderReasons[expected]}.`,
    hint: 'Does your code compare the counts of every replica in `a` and in `b`? A missing replica counts as 0.',
  }),
  'wrong-merge': ({ a, b, found, expected }: Values<'a' | 'b' | 'found' | 'expected'>) => ({
    found: `The test called \`mergeClocks\` with \`a\` = ${a} and \`b\` = ${b}. \`mergeClocks\` returned ${found}.`,
    expected: `${expected}, because each replica gets the higher of its two counts.`,
    hint: 'Which count does your code choose for a replica that is in both clocks? And for a replica that is in only one clock?',
  }),
  'clock-not-new': ({ a, b }: { a: string; b: string }) => ({
    found: `\`mergeClocks\` returned one of its arguments for the clocks ${a} and ${b}.`,
    expected: 'a new object, because the caller may change the result.',
    hint: 'Which `return` gives back `a` or `b` without a copy?',
  }),
  'wrong-model': ({ found, expected, reason }: Compared & { reason?: NotCausal }) => ({
    found: `The test called \`strongestModel\` with the listed history. \`strongestModel\` returned ${found}.`,
    expected: `"${expected}". ${reason ? `The history is not causal. ${notCausal(reason)}` : modelReasons[expected]}`,
    ...(/causal|eventual/.test(found) &&
      /causal|eventual/.test(expected) && {
        hint: 'Does each process get its own order, with all writes and only its own reads? Does this order follow every chain of causes, and nothing else?',
      }),
  }),
  'wrong-verdict': ({ found, expected, operations, reason }: Verdict) => ({
    found: `The test called \`isLinearizable\` with the listed history. \`isLinearizable\` returned ${found}.`,
    expected: `${expected}, because ${because(reason ?? (expected ? 'some-order' : 'no-order'))}.`,
    ...hintFor(reason, hints),
    ...(operations > 32 && {
      hint: 'This history is long. Does your search use bit operations? Without BigInt, they work with only 32 bits.',
    }),
    ...(found === '"unknown"' && {
      hint: 'When does your search give up? It must decide every history with up to 12 operations.',
    }),
  }),

  // Replies to clients
  'no-reply': (sent: Sent) => ({
    found: `Client ${sent.client} sent \`${sent.request}\` to replica ${sent.node}. ${sent.node} did not reply.`,
    expected: `${sent.node} replies, because ${because(sent.reason, sent)}.`,
    hint: 'Which handler replies to this request? If the request waits, does a later handler still reply to it?',
    ...(sent.reason !== 'all-arrived' && hintFor(sent.reason, hints)),
  }),
  'request-refused': (sent: Sent) => ({
    found: `Client ${sent.client} sent \`${sent.request}\` to replica ${sent.node}. ${sent.node} replied with \`Refused\`.`,
    expected: `${sent.node} serves the request, because ${because(sent.reason, sent)}.`,
    hint: 'Do you send `Refused` only if `state.view` names another primary? Does `onView` store every newer view, and no older one?',
  }),
  'early-reply': (sent: Sent) => ({
    found: `Client ${sent.client} sent \`${sent.request}\` to replica ${sent.node}. ${sent.client} received the reply too early.`,
    expected: `the reply waits, because ${because(sent.reason, sent)}.`,
    ...hintFor(sent.reason, hints),
  }),
  'wrong-value': (sent: Sent & Compared) => ({
    found: `Client ${sent.client} read the key ${sent.key} at replica ${sent.node}. ${sent.node} replied with ${sent.found}.`,
    expected: `${sent.node} replies with ${sent.expected}, because ${because(sent.reason, sent)}.`,
    ...hintFor(sent.reason, hints),
    ...(sent.reason === 'writer-knew-a' && {
      rule: 'A new write wins against the stored version',
      hintsOf: 'newest-version',
    }),
  }),
  'invalid-value': ({ node, request, value }: { node: string; request: string; value: string }) => ({
    found: `${node} replied to \`${request}\` with the value ${value}.`,
    expected: 'a string, or `null` if there is no value.',
    hint:
      value === 'undefined'
        ? 'Which expression gives the `value` of your reply? A missing entry or a misspelled field gives `undefined`.'
        : 'Which expression gives the `value` of your reply? The client expects only the text that was written.',
  }),
  'after-incomplete': ({
    node,
    request,
    replica,
    found,
    expected,
  }: Sent & Values<'replica', 'expected'> & { found: number | null }) => ({
    found: `A client sent \`${request}\` to ${node}. In the request, \`after.${replica}\` was ${expected}. In the reply of ${node}, \`after.${replica}\` is ${found === null ? 'missing' : `only ${found}`}.`,
    expected: `\`after.${replica}\` is at least ${expected} in the reply. Otherwise, the client forgets a write that it has seen.`,
    hint: hints.session,
  }),
  'put-returned-value': ({ node, request, value }: { node: string; request: string; value: string }) => ({
    found: `${node} replied to \`${request}\` with the value ${value}.`,
    expected: '`null`, because a write has no result.',
    hint: 'Which `value` does your reply to a Put contain?',
  }),
  'backup-answered': ({ request }: Sent) => ({
    found: `n2 is the backup. A client sent \`${request}\` to n2. n2 did not refuse the request.`,
    expected: 'n2 replies with `Refused`, because only the primary serves clients.',
    hint: 'How does a replica know that it is not the primary?',
  }),

  // Messages between replicas
  'endless-messages': ({ messages }: { messages: number }) => ({
    found: `The replicas sent ${messages} messages in a row, each one as a reply to another one.`,
    expected: 'the replicas stop sending when they have nothing new.',
    hint: 'Which message does your code reply to? Does this reply cause another reply?',
  }),
  'too-many-steps': ({ steps, ms }: { steps: number; ms: number }) => ({
    found: `The replicas ran ${steps} handlers within ${ms} ms.`,
    expected: 'a few handlers for each request and each timer.',
    hint: 'Which message does your code reply to? Does this reply cause another reply?',
  }),
  'read-sent-messages': ({ node }: { node: string }) => ({
    found: `A client read a key at replica ${node}. ${node} then sent a message to a replica.`,
    expected: `${node} sends only the reply, because a read needs no message to another replica.`,
    hint: 'Which messages does `onSequentialGet` send besides the reply?',
  }),

  // Data of the replicas
  'copies-differ': ({
    key,
    node,
    value,
    other,
    otherValue,
  }: Values<'key' | 'node' | 'value' | 'other' | 'otherValue'>) => ({
    found: `All messages have arrived. A read of ${key} returns ${value} at ${node}, but ${otherValue} at ${other}.`,
    expected: 'both replicas return the same value, because they have received the same writes.',
    rule: 'Convergence: replicas with the same updates have the same data',
    hint: 'Does each replica store exactly the version that `newest` returns? A deletion is a version too.',
  }),
  'older-value-returned': ({ node, key, before, after }: Values<'node' | 'key' | 'before' | 'after'>) => ({
    found: `${node} had ${key}=${before}, and now it has the older ${key}=${after}.`,
    expected: 'each update counts once and never replaces a newer one.',
    hint: 'Did this update arrive twice or late? How does your code recognize that?',
  }),
  'effect-before-cause': ({
    node,
    effect,
    key,
    cause,
    found,
  }: Values<'node' | 'effect' | 'key' | 'cause' | 'found'>) => ({
    found: `${node} shows "${effect}". The client that wrote it had seen ${key}="${cause}", but ${node} has ${key}=${found}.`,
    expected: 'the update waits until everything that its writer had seen is applied.',
  }),
  'newer-value-missing': ({ node, key, found, expected }: Values<'node' | 'key' | 'found' | 'expected'>) => ({
    found: `All updates have arrived at ${node}, and it has ${key}=${found}.`,
    expected: `"${expected}", which was written later.`,
    hint: 'Some updates arrive too early. When does your code look at them again?',
  }),
  'gap-skipped': (_: Sent) => ({
    found:
      'n3 received write number 2 (y = "b"). Write number 1 had not arrived at n3 yet. But a read of y at n3 already returned a value.',
    expected: 'the read returns null, because n3 must apply write 1 before write 2.',
  }),
  'read-of-lost-write': (_: Sent) => ({
    found:
      'A client wrote x = "a" at the primary n1. The backup had not received this write yet. But a read at n1 already returned the new value.',
    expected: 'n1 shows "a" only after the backup has confirmed the write. If n1 dies earlier, the write is lost.',
    hint: 'Which handler changes `state.values` on the primary?',
  }),
  'inconsistent-history': ({ violation, operations }: { violation: Violation; operations: readonly string[] }) => {
    const { found, ...text } = violations[violation];
    return {
      ...text,
      found: `${found}: ${operations.join('; ')}. The brackets contain the times of each call and its reply.`,
    };
  },
} satisfies MistakeTexts;
