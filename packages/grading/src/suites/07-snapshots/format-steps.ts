/**
 * Describes a scenario of stage 07 or 08 by what happens to the student's node. The messages of elections and of replication
 * are left out, because the student's code has no part in them.
 */
import type { Address, Sent, Trace } from '@weekend/protocol';
import type { Message, Raft, State } from '@weekend/raft';
import { findRepeatedRounds } from '@weekend/trace-view/text';
import { handlingNode } from '@weekend/trace-view/words';
import type { Story } from '../../suite.ts';
import { commonEvent } from '../../texts/events.ts';
import { formatRun } from '../raft/format-run.ts';
import { ofKind } from '../raft/messages.ts';
import { event } from './check.ts';

/** One handler call. `cause` is the start of the node, a timer or a message. */
export interface Step {
  cause: Message | { kind: 'start' | 'restart' | Raft['Timer'] };
  from: Address;
  before: State;
  after: State;
  sent: readonly Sent<Raft>[];
  isLast: boolean;
}

/** Returns the sentences of a step. In a row of sentences whose ids begin with `progress-`, only the last of each id is shown. */
export type DescribeStep = (step: Step, i: number, steps: readonly Step[]) => (string | false | undefined)[];

const maxLines = 10;

export const formatSteps =
  (describe: DescribeStep) =>
  (trace: Trace<Raft>, deciding = trace.findLastIndex(handlingNode)): Story => {
    const story = formatRun(trace, deciding);
    const steps = stepsOf(trace, deciding);
    if (steps.length === 0) return story;
    const lines = shortened(steps.flatMap(describe).filter((line) => typeof line === 'string'));
    const sentences = lines.map((text, i) => (i === lines.length - 1 ? { text, source: trace[deciding] } : { text }));
    return { ...story, sentences };
  };

function stepsOf(trace: Trace<Raft>, deciding: number): Step[] {
  const calls = trace.filter((each) => each.kind === 'boot' || each.kind === 'timer' || each.kind === 'deliver');
  const first = calls[0]?.state;
  if (!first) return [];
  const end = calls.findIndex((each) => trace.indexOf(each) === deciding) + 1;
  return calls.slice(0, end).map((call, i): Step => {
    const [before, next] = [calls[i - 1]?.state ?? first, calls[i + 1]];
    const results = trace.slice(trace.indexOf(call), next && trace.indexOf(next));
    const sent = results.filter((each) => each.kind === 'send');
    // A handler that throws leaves no state.
    const step = { before, after: call.state ?? before, sent, isLast: i === end - 1 };
    if (call.kind === 'deliver') return { ...step, cause: call.message, from: call.from };
    return { ...step, cause: { kind: call.kind === 'timer' ? call.timer : i ? 'restart' : 'start' }, from: call.node };
  });
}

/** Returns the sentences that both stages need. */
export const describeNode: DescribeStep = ({ cause, before, after, sent, isLast }, i, steps) => {
  const { me: node, currentTerm: term, role, log } = after;
  const newRole = role.kind !== before.role.kind && role.kind;
  const nodes = listNodes(ofKind('AppendEntries', sent).map(({ to }) => to));
  const sendsPart = ofKind('InstallSnapshot', sent).length > 0;
  // A call that has failed leaves no new state and no messages.
  const heartbeat = after === before ? event('heartbeat-due', { node }) : event('heartbeat-sent', { node, nodes });
  return [
    cause.kind === 'restart' && event('node-restarts', { node }),
    newRole === 'leader' && event('node-leads', { node, term, index: log.length }),
    newRole === 'candidate' && steps[i + 1]?.cause.kind !== 'RequestVoteReply' && event('node-stands', { node, term }),
    cause.kind === 'heartbeat' && isLast && !sendsPart && heartbeat,
  ];
};

export const listNodes = (nodes: readonly Address[]): string => nodes.join(', ') || event('no-nodes');

function shortened(all: readonly string[]): string[] {
  const ids = all.map((line) => /"progress-\w+/.exec(line)?.[0]);
  const latest = all.filter((_, i) => !ids.slice(i + 1).find((id) => !id || id === ids[i]));
  const lines = findRepeatedRounds(latest, String).flatMap((part) =>
    typeof part === 'string'
      ? part
      : [...part.first, commonEvent('more-rounds', { count: part.between }), ...part.last],
  );
  const count = lines.length - maxLines + 1;
  return count < 2 ? lines : lines.toSpliced(1, count, commonEvent('omitted event', { count }));
}
