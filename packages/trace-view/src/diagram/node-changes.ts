/** Describes how a node has changed: its role, vote and data as short texts, and its log as boxes. */
import { firstItems, phrase } from '../words/templates.ts';
import { type EntryView, emptyStore, type NodeView, viewEntry } from './node-view.ts';

interface Box extends EntryView {
  index: number;
  status: 'stored' | 'committed' | 'deleted';
}

/** A text stands for entries that have no box. */
export type LogPart = Box | string;

export const topics = {
  role: /^(role|vote)$/,
  data: /^(store|voters|learners|key .*|member .*)$/s,
  /** What a node knows about the others. Only the deciding event shows it. */
  bookkeeping: /^(leader|commitIndex|matchIndex.*|nextIndex.*)$/,
};

/** Returns the facts of a topic that differ. Without `before`, leaves out an empty store and the members that are alive. */
export function changedFacts(before: NodeView | undefined, after: NodeView, topic: RegExp): string[] {
  const isOrdinary = (text: string): boolean => text === emptyStore || text.includes('"alive"');
  const changed = Object.entries(after.facts).filter(
    ([name, text]) => topic.test(name) && (before ? text !== before.facts[name] : !isOrdinary(text)),
  );
  return firstItems(changed.map(([, text]) => text));
}

/** Returns the log, in which deleted entries come before those that replace them. Empty if the log has not changed. */
export function changedLog(before: NodeView | undefined, { log, commitIndex, snapshotIndex }: NodeView): LogPart[] {
  const { log: old = [], commitIndex: oldCommitIndex = 0, snapshotIndex: oldSnapshotIndex = 0 } = before ?? {};
  const start = Math.max(0, Math.min(log.length, snapshotIndex));
  let kept = Math.min(log.length, Math.max(start, oldSnapshotIndex));
  while (kept < Math.min(old.length, log.length) && JSON.stringify(old[kept]) === JSON.stringify(log[kept])) kept++;
  const hasSameEntries = kept >= old.length && kept === log.length && snapshotIndex === oldSnapshotIndex;
  if (hasSameEntries && commitIndex === oldCommitIndex) return [];
  const stored = (i: number): Box => box(log, i, i < commitIndex ? 'committed' : 'stored');
  return [
    ...(snapshotIndex > 0 ? [phrase('snapshot', { index: snapshotIndex })] : []),
    ...boxes(start, kept, stored),
    ...boxes(kept, old.length, (i) => box(old, i, 'deleted')),
    ...boxes(kept, log.length, stored),
  ];
}

const box = (log: readonly unknown[], i: number, status: Box['status']): Box => ({
  ...viewEntry(log[i]),
  index: i + 1,
  status,
});

const maxBoxes = 5;

/** Returns the boxes from `start` to before `end`. Leaves out the middle of a long range. */
function boxes(start: number, end: number, create: (i: number) => Box): LogPart[] {
  if (end - start > maxBoxes) return [create(start), '…', ...boxes(end - 2, end, create)];
  return Array.from({ length: end - start }, (_, i) => create(start + i));
}
