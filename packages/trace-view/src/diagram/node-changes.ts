/** Describes how a node has changed: its role, vote and data as short texts, and its log as boxes. */
import { formatEntry } from '../state/entries.ts';
import { type NodeState, readNode } from '../state/read-node.ts';
import { pair } from '../words/messages.ts';
import { encodeFacts, type Facts } from '../words/node-state.ts';
import { firstItems, phrase } from '../words/templates.ts';
import { label } from './labels.ts';

export interface NodeView extends NodeState {
  facts: Facts;
}

const emptyStore = label('stores-nothing');

/** Returns undefined for a malformed state. */
export function viewNode(state: unknown): NodeView | undefined {
  const node = readNode(state);
  const pairs = node?.pairs?.map((each) => pair({ key: String(each?.key), value: each?.value }));
  const store = pairs?.length ? label('stores', { pair: firstItems(pairs).join(', ') }) : emptyStore;
  return node && { ...node, facts: { ...encodeFacts(node), ...(pairs && { store }) } };
}

interface Box {
  index: number;
  term: number;
  /** Empty for a no-op, and for a command that does not fit a box. */
  command: string;
  status: 'stored' | 'committed' | 'deleted';
}

/** A text stands for entries that have no box. */
export type LogPart = Box | string;

export const topics = {
  role: /^(role|vote)$/,
  data: /^(fields|store|voters|learners|key .*|member .*)$/s,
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
export function changedLog(before: NodeView | undefined, after: NodeView): LogPart[] {
  const [{ log, commitIndex }, { log: old = [], commitIndex: oldCommitIndex = 0 }] = [after, { ...before }];
  const [snapshotIndex, oldSnapshotIndex] = [after.snapshot?.lastIndex ?? 0, before?.snapshot?.lastIndex ?? 0];
  const start = Math.max(0, Math.min(log.length, snapshotIndex));
  let kept = Math.min(log.length, Math.max(start, oldSnapshotIndex));
  while (kept < Math.min(old.length, log.length) && JSON.stringify(old[kept]) === JSON.stringify(log[kept])) kept++;
  const hasSameEntries = kept >= old.length && kept === log.length && snapshotIndex === oldSnapshotIndex;
  if (hasSameEntries && commitIndex === oldCommitIndex) return [];
  const stored = (i: number): Box => box(after, i, i < commitIndex ? 'committed' : 'stored');
  return [
    ...(snapshotIndex > 0 ? [phrase('snapshot', { index: snapshotIndex })] : []),
    ...boxes(start, kept, stored),
    ...boxes(kept, old.length, (i) => box({ ...after, log: old }, i, 'deleted')),
    ...boxes(kept, log.length, stored),
  ];
}

const maxCommandLength = 10;

function box({ log, firstMembers }: NodeState, i: number, status: Box['status']): Box {
  const text = formatEntry(log, i + 1, firstMembers);
  return { index: i + 1, term: Number(log[i]?.term) || 0, command: text.length > maxCommandLength ? '' : text, status };
}

const maxBoxes = 5;

/** Returns the boxes from `start` to before `end`. Leaves out the middle of a long range. */
function boxes(start: number, end: number, create: (i: number) => Box): LogPart[] {
  if (end - start > maxBoxes) return [create(start), '…', ...boxes(end - 2, end, create)];
  return Array.from({ length: end - start }, (_, i) => create(start + i));
}
