/** Mistakes of the state machine, in English. Requests are written as `put x=1 (cas 7)` and `get x (stale)`. */

import type { Pair } from '@weekend/raft';
import type { MistakeTexts } from '../../../texts/texts.ts';
import type { Values } from '../../../texts/values.ts';
import { quote } from '../client-requests.ts';

export const store = {
  'key-missing': (about: AboutKey) => ({
    found: `${reply(about)}${allKeys(about)} The reply does not contain the key ${quote(about.key)}.`,
    expected: `the reply contains this key, because entry ${about.entry} wrote it.${ignored(about)}`,
    ...advice(about),
  }),
  'key-unexpected': (about: AboutKey & { exists: boolean }) => ({
    found: `${reply(about)}${allKeys(about)} The reply contains the key ${quote(about.key)}.`,
    expected: `the reply does not contain this key, because ${about.exists ? 'the request does not ask for it' : about.entry === 0 ? 'no entry has stored it' : `entry ${about.entry} deleted it`}.${ignored(about)}`,
    ...advice(about),
  }),
  'keys-unsorted': ({ request, key, next }: Values<'request' | 'key' | 'next'>) => ({
    found: `n1 replied to \`${request}\`. In the reply, the key ${quote(key)} comes before the key ${quote(next)}.`,
    expected: 'the reply contains each key once, and the keys are sorted.',
    hint: 'Do you store pairs with `sorted.put`, and keep their order when you read them?',
  }),
  'wrong-pair-field': (about: AboutKey & Values<'found' | 'expected'> & { field: PairField }) => ({
    found: `${reply(about)} In the reply, the key ${quote(about.key)} has \`${about.field}: ${about.found}\`.`,
    expected: `\`${about.field}\` is ${about.expected}, because entry ${about.field === 'createIndex' ? `${about.expected} created` : `${about.entry} was the last to change`} this key.${ignored(about)}`,
    ...advice(
      { ...about, isStored: false },
      `How does \`apply\` set the \`${about.field}\` of a pair? Check both a new key and an existing key.`,
    ),
  }),
  'wrong-index': ({ request, found, expected, source, isStored }: WrongIndex) => ({
    found: `n1 replied to \`${request}\`. The \`index\` of the reply is ${found}.`,
    expected: `the \`index\` is ${expected}. ${sources[source](expected)}`,
    hint: isStored
      ? 'Your state contains the correct index. Which field does your read put into the reply?'
      : 'Where do you change `changedAt` and `graves`? Each deleted key counts, but an entry that changes nothing does not.',
    suspect: isStored ? 'onRequest' : 'apply',
  }),
  'index-decreased': ({ request, before, after }: Values<'request', 'before' | 'after'>) => ({
    found: `n1 replied to \`${request}\` with the \`index\` ${before}. After more writes, it replied with the \`index\` ${after}.`,
    expected: 'the index never decreases. Otherwise clients that watch this prefix miss changes.',
  }),
  'cas-misjudged': ({ write, before, isChanged }: { write: string; before: number | null; isChanged: boolean }) => ({
    found: `The key foo ${before === null ? 'did not exist' : `had the \`modifyIndex\` ${before}`}. Then n1 applied \`${write}\`. Your code ${isChanged ? 'changed' : 'did not change'} the key.`,
    expected: `the write ${isChanged ? 'changes nothing' : 'succeeds'}, because ${before === null ? 'a missing key matches only a `cas` of 0' : `its \`cas\` ${isChanged ? 'differs from' : 'equals'} the \`modifyIndex\``}.`,
    hint: 'Which two numbers does your condition compare? How does it treat a `cas` of 0, a missing key and an empty value?',
    suspect: 'apply',
  }),
  'data-differs': ({ first, second, applied, field, values }: DataDifference) => ({
    found: `${first} and ${second} applied the same ${applied} entries. ${values ? `Now \`${field}\` is ${values[0] ?? 'missing'} on ${first}, but ${values[1] ?? 'missing'} on ${second}.` : `Now they differ in \`${field}\`.`}`,
    expected: 'both nodes have the same data, because `state.kv.machine` depends only on the log.',
    rule: 'Raft §2: replicated state machines',
    hint: 'Does `apply` use the clock, a random number, the role or `commitIndex`? Does another handler change `state.kv.machine`?',
    suspect: 'apply',
  }),
  'applied-unequally': ({ ms }: { ms: number }) => ({
    found: `The network worked for ${ms} ms, but not all nodes applied the same number of entries.`,
    expected:
      'all nodes apply the same entries. The framework counts in `state.lastApplied`, so do not change that field.',
  }),
} satisfies MistakeTexts;

const reply = ({ request }: AboutKey): string => `n1 replied to \`${request}\`.`;

const ignored = ({ ignored }: AboutKey): string =>
  ignored
    ? ` Entry ${ignored.index} must change nothing, because ${ignored.isRepeated ? 'it repeats an earlier write' : 'its `cas` does not match'}.`
    : '';

function advice(
  { isStored, ignored, hasSessions }: AboutKey,
  hint = 'Which keys does `apply` store or remove for each entry?',
) {
  if (isStored)
    return { hint: '`state.kv.machine.pairs` is correct for this key. How does your read select the pairs?' };
  const ofCas = ignored?.isRepeated === false && 'Does `apply` check `cas` before it changes anything?';
  const ofSessions =
    hasSessions && 'Which writes does `apply` skip? Only `cas` and the `seq` of the same session decide this.';
  return { hint: ofCas || ofSessions || hint, suspect: 'apply' };
}

const sources = {
  pair: () => 'For an existing key, it is the `modifyIndex` of the pair.',
  prefix: (index: number) =>
    `Entry ${index} was the last to write or delete a key with this prefix. With another index, a watching client can miss a change, or wake up without one.`,
  store: (index: number) =>
    index === 0
      ? 'No entry so far was a write that changes a key.'
      : `The read finds no key, and entry ${index} was the last to change any key.`,
};

export type IndexSource = keyof typeof sources;

export type PairField = Exclude<keyof Pair, 'key' | 'session' | 'lockIndex'>;

/** A key in the reply to a read. */
export interface AboutKey extends Values<'request' | 'key'> {
  /** The entry that last changed the key, or 0. */
  entry: number;
  /** A later write to the key that had to change nothing. */
  ignored: { index: number; isRepeated: boolean } | null;
  /** Whether the state machine is correct, so that the mistake is in the read. */
  isStored: boolean;
  hasSessions: boolean;
}

type WrongIndex = Values<'request' | 'field', 'found' | 'expected'> & { source: IndexSource; isStored: boolean };

/** `values`: the field on both nodes. Null: the node does not have the field. */
type DataDifference = Values<'first' | 'second' | 'field', 'applied'> & { values?: (string | null)[] };

const allKeys = ({ request }: AboutKey) => (request.includes('prefix ""') ? ' This prefix matches all keys.' : '');
