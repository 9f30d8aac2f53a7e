/** Mistakes of the state machine, in English. Requests are written as `put x=1 (cas 7)` and `get x (stale)`. */

import type { Values } from '../../raft/texts/values.ts';
import type { MistakeTexts } from '../../texts/texts.ts';

export const store = {
  'wrong-pairs': ({
    request,
    found,
    expected,
    hasSessions,
  }: Values<'request' | 'found' | 'expected'> & { hasSessions?: boolean }) => ({
    found: `\`${request}\` returned ${found}.`,
    expected: `${expected}.`,
    // In a log with sessions, the hints of the milestone fit better.
    ...(!hasSessions && {
      hint: 'Compare the two results. If keys are missing, how does your read select them? If a field differs, how does `apply` set it?',
    }),
  }),
  'wrong-index': ({
    request,
    found,
    expected,
    source,
  }: {
    request: string;
    found: number;
    expected: number;
    source: IndexSource;
  }) => ({
    found: `\`${request}\` returned the index ${found}.`,
    expected: `${expected}, the index of ${sources[source]}.`,
    hint: 'Which entry last changed this result? A deletion counts, but an entry that changed nothing does not. Where do you store and read its index?',
    instead: `index ${expected}`,
  }),
  'index-decreased': ({ request, before, after }: Values<'request', 'before' | 'after'>) => ({
    found: `\`${request}\` returned the index ${before}. After more writes, it returns ${after}.`,
    expected: 'an index that never decreases. Otherwise clients that watch this prefix miss changes.',
  }),
  'wrong-cas': ({ write, before, after, expected }: Cas) => ({
    found: `\`${write}\` ${before === after ? `changed nothing. The store still has ${after ?? 'no key foo'}` : `changed the store from ${before ?? 'no key foo'} to ${after ?? 'no key foo'}`}.`,
    expected: `${expected === before ? 'no change' : (expected ?? 'no key foo')}. A write with \`cas\` succeeds only if it equals the key’s \`modifyIndex\`, or is 0 for a missing key.`,
  }),
  'refused-write-changed-data': ({ pairs, index }: { pairs: string; index: number }) => ({
    found: `\`put foo=a\` was applied at index 1, and then four writes with a \`cas\` that does not match. A list of all keys now returns ${pairs} with the index ${index}.`,
    expected: 'the pair and the index as before. Such a write changes nothing.',
    hint: 'Do a put and a delete both check `cas` before they change a pair or an index?',
  }),
  'data-differs': ({ first, second, applied, field }: Values<'first' | 'second' | 'field', 'applied'>) => ({
    found: `${first} and ${second} applied the same ${applied} entries, but \`${field}\` differs.`,
    expected: 'the same data, because only the log decides what is in `state.kv.machine`.',
    rule: 'Raft §2: replicated state machines',
    hint: 'Does `apply` use anything that is not in the log, such as the clock, a random number or the node’s role?',
  }),
  'applied-unequally': ({ ms }: { ms: number }) => ({
    found: `The network worked for ${ms} ms, but not all nodes applied the same number of entries.`,
    expected: 'the same number. The framework counts in `state.lastApplied`, so do not change that field.',
  }),
} satisfies MistakeTexts;

const sources = {
  pair: 'the last change to this key',
  prefix: 'the last change under this prefix',
  store: 'the last change to the store',
};

type IndexSource = keyof typeof sources;

/** Pairs are written as `foo=a@3`: the value a, last modified at index 3. Null: there is no such key. */
interface Cas {
  write: string;
  before: string | null;
  after: string | null;
  expected: string | null;
}
