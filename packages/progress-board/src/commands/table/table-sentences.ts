/** Says in the student's terminal what their node does, and whom it waits for. */
import { t } from '@weekend/messages/t';
import { listedLines } from '@weekend/raft/deploy-table';
import { nodeId, type Round } from '../../table/seat.ts';
import type { NodeStatus } from './table-node.ts';

export function describeRole({ role, term, leader, isFirstStart }: NodeStatus, { names, unreachable }: Round): string {
  const nameOf = (node: string): string => names.find((_, i) => nodeId(i) === node) || node;
  const count = names.length;
  const values = { count, majority: Math.floor(count / 2) + 1, names: unreachable.map(nameOf).join(', ') };
  if (isFirstStart && unreachable.length > 0) return t('seat-first-election', values);
  if (count - unreachable.length < values.majority) return t('seat-no-majority', values);
  if (role === 'leader') return t('seat-leader', { term });
  return leader === null ? t('seat-no-leader') : t('seat-follower', { term, name: nameOf(leader) });
}

/** Returns a sentence for each line that the node has committed or lost since its earlier status. */
export function describeLines(before: Pick<NodeStatus, 'lines' | 'commitIndex'>, now: typeof before): string[] {
  const isOpen = ({ index }: { index: number }): boolean => index > before.commitIndex;
  // The status has only the last lines, so an older one can be missing although the log has it.
  const firstListed = now.lines.length < listedLines ? 0 : (now.lines[0]?.index ?? 0);
  const lost = before.lines.filter(
    (line) =>
      isOpen(line) &&
      line.index >= firstListed &&
      !now.lines.some(({ index, text }) => index === line.index && text === line.text),
  );
  const committed = now.lines.filter((line) => isOpen(line) && line.index <= now.commitIndex);
  const unlisted = Math.min(now.commitIndex, firstListed - 1) - before.commitIndex;
  return [
    ...(unlisted > 0 ? [t('seat-unlisted', { count: unlisted })] : []),
    ...committed.map(({ text }) => t('seat-applied', { line: text })),
    // The replaced lines come last, so that they stay on the screen.
    ...lost.map(({ text }) => t('seat-deleted', { line: text })),
  ];
}
