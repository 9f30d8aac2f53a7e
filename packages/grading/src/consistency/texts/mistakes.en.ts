/**
 * The messages about mistakes in stage 02, in English. They write requests as `put x="a"` and `get x`, and operations
 * of a history with their times: `c1 [1, 2] put x="a"`.
 */

import type { MistakeTexts } from '../../texts/texts.ts';
import { type Reason, reasons } from './reasons.en.ts';
import { hintFor, type TopicHints } from './topics.ts';
import { type Violation, violations } from './violations.en.ts';

/** A request that a client sent to a replica. */
interface Sent {
  client: string;
  node: string;
  request: string;
  reason: Reason;
}

const hints: TopicHints = {
  time: 'Look at the `time` that your Put handler gives a new version. Is it always higher than the time of the stored version?',
  empty: 'An empty string is falsy. Where does your code use `||` or `if (value)`?',
  deletion: 'A deletion is a write of `null`. Does your code store it, send it and keep it like every other write?',
  copy: 'A message arrived twice. How does your handler recognize the copy, even much later?',
  merge: 'A version arrives for a key that already has one. Which function decides between the two?',
  delivery:
    'Follow this write through the events. Was it sent to this replica? Was it applied, dropped, or left waiting?',
  entry: 'Compare the entry that your Put handler writes with the entry that your Get handler reads.',
  session:
    'Does the `after` of each reply contain all that the client has seen? Does each Get and Put wait until `state.applied` has reached every entry of its `after`?',
  reply: 'Which replica replies to a write, and what must it have applied before?',
  view: 'Each message has the number of its view. Which of your handlers compare it with `state.view`?',
  version:
    'Does every Put create and send a new version, even with an equal value? Does the receiver store exactly the version that `newest` chooses?',
  clock:
    'Compare the clock of this update with `state.applied`. Does each write count once? Do you keep an early update, and check it again after each applied one?',
  served: 'Does a request stay in `state.waiting` after you have replied to it?',
  early:
    'Do you keep all writes that arrive too early, and apply them in the order of their numbers? One message can complete several writes.',
  identity: 'How does the sequencer recognize a repeated Forward? Can two different writes look the same there?',
  confirmation:
    'Which number may the backup confirm if a write is missing? Does the primary reply only to the writes up to the confirmed number?',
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

const modelReasons: Readonly<Record<string, string>> = {
  linearizable: 'There is a valid order of all operations that also follows their times.',
  sequential: 'There is a valid order that keeps the order of each process. But no valid order follows the times.',
  causal: 'Each process has its own valid order in which causes come first. But no single order fits all processes.',
  eventual: 'At least one process has no valid order in which causes come first. So the history is not even causal.',
};

export const mistakes = {
  // Functions that return a result
  'argument-changed': ({ name, path }: { name: string; path: string }) => ({
    found: `\`${name}\` changed its argument \`${path}\`.`,
    expected: 'the arguments do not change. A result that differs from them is a new object.',
    hint: 'Which line assigns to a field of an argument? Copy the object before you change it.',
  }),
  'other-version': ({ a, b, result }: { a: string; b: string; result: string }) => ({
    found: `\`newest\` received the versions ${a} and ${b}, and returned ${result}.`,
    expected: 'one of the two versions, unchanged.',
    hint: 'Does every path through `newest` return `a` or `b`?',
  }),
  'older-version-wins': ({ a, b }: { a: string; b: string }) => ({
    found: `\`newest\` received the versions ${a} and ${b}, and returned the older one.`,
    expected: 'the version with the higher `time`.',
    hint: 'If the times differ, nothing else matters. Do you compare the unchanged times first, and return the higher one?',
  }),
  'order-of-arguments': ({ a, b, first, second }: { a: string; b: string; first: string; second: string }) => ({
    found: `\`newest\` returned ${first} for the versions ${a} and ${b}. With the arguments swapped, it returned ${second}.`,
    expected: 'the same version, because the replicas receive the two versions in different orders.',
  }),
  'no-total-order': ({ a, b, c, first, second }: Record<'a' | 'b' | 'c' | 'first' | 'second', string>) => ({
    found: `Of the versions ${a}, ${b} and ${c}, either ${first} or ${second} wins. This depends on which two versions are compared first.`,
    expected: 'one order for all versions, so that the same one always wins.',
    hint: 'Which rule decides if the times are equal? Check that it cannot form a circle: a before b, b before c, c before a.',
  }),
  'wrong-clock-order': ({ a, b, found, expected }: Record<'a' | 'b' | 'found' | 'expected', string>) => ({
    found: `\`compareClocks\` returned ${found} for the clocks ${a} and ${b}.`,
    expected: `"${expected}".`,
    hint: 'Compare the clocks entry by entry, with 0 for a missing one. Is `a` larger anywhere? Is `b`?',
  }),
  'wrong-merge': ({ a, b, found, expected }: Record<'a' | 'b' | 'found' | 'expected', string>) => ({
    found: `\`mergeClocks\` returned ${found} for the clocks ${a} and ${b}.`,
    expected: `${expected}, the larger entry for each replica.`,
    hint: 'The merged clock contains everything that `a` and `b` know. Which entry does each replica get, also if one clock has none?',
  }),
  'clock-not-new': ({ a, b }: { a: string; b: string }) => ({
    found: `\`mergeClocks\` returned one of its arguments for the clocks ${a} and ${b}.`,
    expected: 'a new object, because the caller may change the result.',
    hint: 'Which `return` gives back `a` or `b` without a copy?',
    isNote: true,
  }),
  'wrong-model': ({ found, expected }: { found: string; expected: string }) => ({
    found: `\`strongestModel\` returned ${found} for this history.`,
    expected: `"${expected}". ${modelReasons[expected] ?? ''}`,
    ...(/causal|eventual/.test(found) &&
      /causal|eventual/.test(expected) && {
        hint: 'Does each process get its own order, with all writes and only its own reads? Does this order follow every chain of causes, and nothing else?',
      }),
  }),
  'wrong-verdict': ({ found, expected, operations, reason }: Verdict) => ({
    found: `\`isLinearizable\` returned ${found} for this history of ${operations} ${operations === 1 ? 'operation' : 'operations'}.`,
    expected: `${expected}${reason === null ? '' : `, because ${reasons[reason]}`}.`,
    ...hintFor(reason, hints),
    ...(operations > 32 && {
      hint: 'This history is long. Does your search use bit operations? They work with only 32 bits.',
    }),
    ...(found === '"unknown"' && {
      hint: 'When does your search give up? It must decide every history with up to 12 operations.',
    }),
  }),

  // Replies to clients
  'no-reply': ({ client, node, request, reason }: Sent) => ({
    found: `${client} sent \`${request}\` to ${node} and received no reply.`,
    expected: `a reply, because ${reasons[reason]}.`,
    hint: 'Which handler replies to this request? If the request waits, does a later handler still reply to it?',
    ...(reason !== 'all-arrived' && hintFor(reason, hints)),
  }),
  'request-refused': ({ client, node, request, reason }: Sent) => ({
    found: `${client} sent \`${request}\` to ${node} and was refused.`,
    expected: `a reply with a value, because ${reasons[reason]}.`,
    hint: 'Do you send `Refused` only if `state.view` names another primary? Does `onView` store every newer view, and no older one?',
  }),
  'early-reply': ({ client, node, request, reason }: Sent) => ({
    found: `${node} replied to \`${request}\` of ${client} too early.`,
    expected: `${node} delays its reply, because ${reasons[reason]}.`,
    ...hintFor(reason, hints),
  }),
  'wrong-value': ({ client, node, key, found, expected, reason }: Read) => ({
    found: `Client ${client} read ${key} at replica ${node}. ${node} replied with ${found}.`,
    expected: `${node} replies with ${expected}, because ${reasons[reason]}.`,
    ...hintFor(reason, hints),
    ...(reason === 'writer-knew-a' && {
      rule: 'A new write wins against the stored version',
      hintsOf: 'newest-version',
    }),
  }),
  'invalid-value': ({ node, request, value }: { node: string; request: string; value: string }) => ({
    found: `${node} replied to \`${request}\` with the value ${value}.`,
    expected: 'a string, or `null` if there is no value.',
    hint: 'A key that was never written has no entry. What does your code send then?',
  }),
  'after-incomplete': ({
    node,
    request,
    replica,
    found,
    expected,
  }: {
    node: string;
    request: string;
    replica: string;
    found: number;
    expected: number;
  }) => ({
    found: `${node} replied to \`${request}\` with \`after.${replica}\` = ${found}.`,
    expected: `at least ${expected}, as in the request, because the client has seen these writes.`,
    hint: hints.session,
  }),
  'put-returned-value': ({ node, request, value }: { node: string; request: string; value: string }) => ({
    found: `${node} replied to \`${request}\` with the value ${value}.`,
    expected: '`null`, because a write has no result.',
    hint: 'Which `value` does your reply to a Put contain?',
    isNote: true,
  }),
  'backup-answered': ({ request }: { client: string; request: string }) => ({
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
    found: `${node} sent messages to other replicas because a client read.`,
    expected: 'it replies from its own copy without asking the others.',
    hint: 'Which messages does `onSequentialGet` send besides the reply?',
  }),

  // Data of the replicas
  'copies-differ': ({ key, node, value, other, otherValue }: Copies) => ({
    found: `All messages have arrived, but ${node} has ${key}=${value}, and ${other} has ${key}=${otherValue}.`,
    expected: 'the same value on all replicas.',
    rule: 'Convergence: replicas with the same updates have the same data',
    hint: 'Follow this key through the events. Which replica drops or changes a version? A deletion is a version too, and must stay stored.',
  }),
  'older-value-returned': ({ node, key, before, after }: Record<'node' | 'key' | 'before' | 'after', string>) => ({
    found: `${node} had ${key}=${before}, and now it has the older ${key}=${after}.`,
    expected: 'each update counts once and never replaces a newer one.',
    hint: 'Did this update arrive twice or late? How does your code recognize that?',
  }),
  'effect-before-cause': ({ node, effect, key, cause, found }: Effect) => ({
    found: `${node} shows "${effect}". The client that wrote it had seen ${key}="${cause}", but ${node} has ${key}=${found}.`,
    expected: 'the update waits until everything that its writer had seen is applied.',
  }),
  'newer-value-missing': ({ node, key, found, expected }: Record<'node' | 'key' | 'found' | 'expected', string>) => ({
    found: `All updates have arrived at ${node}, and it has ${key}=${found}.`,
    expected: `"${expected}", which was written later.`,
    hint: 'Some updates arrive too early. When does your code look at them again?',
  }),
  'gap-skipped': () => ({
    found: 'n3 applied write 2, although write 1 has not arrived.',
    expected: 'write 2 waits for write 1.',
  }),
  'read-of-lost-write': (_: { client: string }) => ({
    found: 'n1 returned a value that its backup did not have. Then n1 died, and the write was lost.',
    expected: 'n1 returns a value only when its backup has confirmed the write.',
  }),
  'inconsistent-history': ({ violation, operations }: { violation: Violation; operations: readonly string[] }) => {
    const { found, ...text } = violations[violation];
    return {
      ...text,
      found: `${found}: ${operations.join('; ')}. The brackets contain the times of each call and its reply.`,
    };
  },
} satisfies MistakeTexts;

interface Verdict {
  found: string;
  expected: boolean;
  operations: number;
  reason: Reason | null;
}

interface Read {
  client: string;
  node: string;
  key: string;
  found: string;
  expected: string;
  reason: Reason;
}

interface Copies {
  key: string;
  node: string;
  value: string;
  other: string;
  otherValue: string;
}

interface Effect {
  node: string;
  effect: string;
  key: string;
  cause: string;
  found: string;
}
