/** Describes what a handler call has done with snapshots and their parts. */
import { ofKind } from '../raft/messages.ts';
import { event } from './check.ts';
import { type DescribeStep, describeNode, type Step } from './format-steps.ts';

export const describeStep: DescribeStep = (step, i, steps) => {
  const { cause, before, after, sent, isLast } = step;
  const { me: node, currentTerm: term, log, lastApplied: index, role } = after;
  // A leader's mistake does not depend on how the node has got its log.
  if (role.kind !== 'leader' && steps.at(-1)?.after.role.kind === 'leader') return [];
  if (cause.kind === 'InstallSnapshot') return describePart(step, i, steps);
  const [wasWriting, isWriting] = [before, after].map(({ writing }) => writing?.request.lastIndex);
  const isTaken = after.writing && wasWriting !== isWriting;
  const isWritten = cause.kind === 'snapshot' && (isLast || wasWriting !== isWriting);
  const isLost = cause.kind === 'heartbeat' && steps[i + 1]?.cause.kind === 'heartbeat';
  return [
    cause.kind === 'start' && event('follower-starts', { node, term, count: log.length }),
    ...describeNode(step, i, steps),
    describeRequest(step),
    isWritten && event('snapshot-written', { index: `${wasWriting}` }),
    log.length !== before.log.length &&
      before.role.kind === 'follower' &&
      event('progress-log', { node, index: log.length }),
    cause.kind.startsWith('Append') && index > before.lastApplied && event('progress-applied', { node, index }),
    isTaken &&
      (isLast || steps.some((each) => each.cause.kind === 'snapshot')) &&
      event('snapshot-taken', { index: `${isWriting}` }),
    ...ofKind('InstallSnapshot', sent).map(({ to, message }) =>
      event(isLost ? 'part-lost' : 'part-sent', { node, to, part: message.chunk }),
    ),
  ];
};

function describeRequest({ cause, from, after: { me: to, snapshot } }: Step): string | false {
  if (cause.kind !== 'InstallSnapshotReply') return false;
  const { nextChunk: part, lastIndex: index } = cause;
  const isOld = index < (snapshot?.lastIndex ?? 0);
  return isOld ? event('old-part-requested', { from, to, part, index }) : event('part-requested', { from, to, part });
}

/** Describes all parts in a row that belong to one snapshot, in the step of the last one. */
const describePart: DescribeStep = (step, i, steps) => {
  const { from, before, after, sent, isLast } = step;
  const { me: node, log } = after;
  const isInstalled = before.snapshot?.lastIndex !== after.snapshot?.lastIndex;
  if (!isInstalled && offer(steps[i + 1]) === offer(step)) return [];
  const start = steps.findLastIndex((each, j) => j < i && offer(each) !== offer(step)) + 1;
  const parts = steps.slice(start, i + 1).map(({ cause }) => ('chunk' in cause ? cause.chunk : 0));
  const list = (parts.length > 11 ? [...parts.slice(0, 3), '…'] : parts).join(', ');
  const [request, reply] = [
    ofKind('InstallSnapshotReply', sent)[0]?.message,
    ofKind('AppendEntriesReply', sent)[0]?.message,
  ];
  const showsReply =
    isLast && !isInstalled && after !== before && 'term' in step.cause && step.cause.term === after.currentTerm;
  return [
    offer(step),
    event(parts.length > 1 ? 'parts-received' : 'part-received', { node, list }),
    isInstalled && event('snapshot-installed', { node }),
    log.length < before.log.length && event('progress-log', { node, index: log.length }),
    showsReply && request && event('part-requested', { from: node, to: from, part: request.nextChunk }),
    showsReply && reply?.success && event('entries-confirmed', { from: node, index: reply.matchIndex }),
    showsReply && sent.length === 0 && event('part-ignored', { node }),
  ];
};

/** Returns the sentence that introduces the snapshot of a part. */
const offer = (step: Step | undefined): string | false =>
  step?.cause.kind === 'InstallSnapshot' &&
  event('snapshot-offered', {
    from: step.from,
    term: step.cause.term,
    index: step.cause.snapshot.lastIndex,
    count: step.cause.chunkCount,
  });
