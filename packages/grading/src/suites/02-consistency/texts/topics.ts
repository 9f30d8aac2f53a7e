/** Groups the reasons for a reply by the part of the student's code that they concern. Each group has one hint. */
import type { Reason } from './reasons.en.ts';

const topics = {
  time: ['writer-knew-a'],
  empty: ['empty-string'],
  deletion: ['deleted', 'deletion-newer'],
  copy: ['old-copy', 'counts-once'],
  merge: ['older-version', 'higher-time'],
  delivery: ['all-arrived', 'update-arrived', 'written-last', 'confirmed'],
  forwarding: ['passed-on'],
  entry: ['written-here', 'never-written', 'separate-keys'],
  session: ['client-saw-more'],
  reply: ['not-applied-here'],
  view: ['older-view'],
  version: ['newest-write'],
  clock: ['cause-arrived'],
  served: ['served-once'],
  early: ['highest-number', 'reordered'],
  identity: ['new-write'],
  confirmation: ['backup-behind'],
  order: ['confirmations-arrived', 'backup-order'],
  failover: ['confirmed-before-view'],
  alone: ['no-backup'],
  immediate: ['accepts-writes', 'reads-own-copy'],
  shared: ['not-received'],
  value: ['different-types', 'value-never-written', 'null-at-first'],
  search: ['overlap-in-any-order', 'effect-only-once'],
  overlap: ['equal-times-overlap'],
  outcome: [
    'effect-can-be-late',
    'effect-can-be-missing',
    'result-unknown',
    'cas-can-have-set',
    'failed-has-no-effect',
  ],
  cas: ['cas-sets', 'cas-does-not-set', 'cas-cannot-have-set'],
} satisfies Record<string, Reason[]>;

export type TopicHints = Readonly<Record<keyof typeof topics, string>>;

/** Returns the hint for a reason, or no field if the hint of the milestone fits. */
export function hintFor(reason: Reason | null, hints: TopicHints): { hint?: string } {
  const [topic] = Object.entries(topics).find(([, reasons]) => reasons.some((each) => each === reason)) ?? [];
  return topic === undefined ? {} : { hint: hints[topic as keyof TopicHints] };
}
