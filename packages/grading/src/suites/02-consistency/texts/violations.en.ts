/**
 * The texts for histories that violate a consistency model, in English. The ids are those of the checkers. In a report, the text
 * `found` is followed by the operations.
 */
import type { MistakeText } from '../../../texts/texts.ts';

export const violations = {
  linearizability: {
    found: 'No order of these operations both follows their times and explains their results',
    expected: 'one order in which each operation takes effect between its call and its reply.',
  },
  'sequential consistency': {
    found: 'No order of these operations both keeps the order of each client and explains their results',
    expected: 'one order for all clients, in which the operations of each client keep their order.',
    hint: 'A replica may change a value only when it applies the next numbered write. Does a handler change it earlier?',
  },
  convergence: {
    found: 'There are no more writes, but these reads return different values, or a value that no client has written',
    expected: 'all replicas return the same value, and a client has written it.',
  },
  CyclicCO: {
    found: 'These operations depend on each other in a circle',
    expected: 'a read returns only values that were written before it.',
    rule: 'Causal consistency',
  },
  ThinAirRead: {
    found: 'This read returned a value that no client had written',
    expected: 'a value that a client has written.',
    rule: 'Causal consistency',
  },
  WriteCOInitRead: {
    found:
      'The last operation is a read that returned no value, although the client had seen a write to this key, or an effect of this write',
    expected: 'a client that has seen an effect also sees its causes.',
    rule: 'Causal consistency',
  },
  WriteCORead: {
    found:
      'The last operation is a read that returned an old value, although the client had seen a newer value, or an effect of it',
    expected: 'a client that has seen an effect also sees its causes.',
    rule: 'Causal consistency',
  },
  'read your writes': {
    found: 'A client did not see its own earlier write',
    expected: 'a client sees its own write, or a write that replaced it, also at another replica.',
    rule: 'Read your writes',
  },
  'monotonic reads': {
    found: 'A client read a key again, and got older data than before',
    expected: 'a later read never returns an older value, also at another replica.',
    rule: 'Monotonic reads',
  },
  'monotonic writes': {
    found: 'A client saw a write, but not an earlier write of the same client',
    expected: 'the writes of a client are seen in their order.',
    rule: 'Monotonic writes',
  },
  'writes follow reads': {
    found: 'A client saw a write, but not a write that its writer had read before',
    expected: 'a client that sees a write also sees what its writer had read.',
    rule: 'Writes follow reads',
  },
} satisfies Readonly<Record<string, MistakeText>>;

export type Violation = keyof typeof violations;
