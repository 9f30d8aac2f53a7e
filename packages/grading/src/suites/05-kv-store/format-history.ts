/** Formats a run as clients see it: requests and replies, the entries and messages behind them, and the leader. */
import type { Trace, TraceEvent } from '@weekend/protocol';
import { type Entry, formatRaft, type Index, type Message, type Raft, type State } from '@weekend/raft';
import { formatEvents } from '../../failures/format-events.ts';
import { maxEventLines } from '../../failures/shorten-trace.ts';
import { isLongSleep } from '../../long-sleep.ts';
import type { Story } from '../../suite.ts';
import { formatRequest } from './client-requests.ts';

/** Leaves out heartbeats and votes, but shows when a leader wins or steps down. `room` is the maximum number of lines. `among`: the events that may be shown. */
export const formatClientHistory = (trace: Trace<Raft>, room = maxEventLines, among = trace): Story =>
  formatEvents(
    trace,
    formatter,
    { lines: room, dependsOn: ['kv.leaseUntil'], isAboutClients: true },
    shownEvents(among),
  );

const formatter = {
  ...formatRaft,
  message: (message: Message): string =>
    message.kind === 'AppendEntries' && message.entries.length > 0
      ? `AppendEntries ${message.entries.map((entry, i) => formatEntry(entry, message.prevLogIndex + 1 + i)).join(', ')}`
      : formatRaft.message(message),
  node: ({ role, currentTerm }: State): string => (role.kind === 'leader' ? `leader@${currentTerm}` : ''),
};

/** Returns, for example, `5@2 s1#4 put x=a`: index 5, term 2, request 4 of session s1. */
export function formatEntry({ term, command }: Entry, index: Index): string {
  if (command.kind === 'no-op') return `${index}@${term} ${command.lock?.ask.kind ?? 'no-op'}`;
  const { session, seq } = command.id;
  return `${index}@${term} ${session === null ? '' : `${session}#${seq} `}${formatRequest(command.write, true)}`;
}

function isShown(event: TraceEvent<Raft>): boolean {
  if (event.isInGap) return true;
  switch (event.kind) {
    case 'deliver':
      return isAboutClients(event.message);
    case 'send':
      // Leaves out requests that never arrived, because they change nothing.
      return !['AppendEntries', 'Request'].includes(event.message.kind) && isAboutClients(event.message);
    case 'drop':
    case 'duplicate':
    case 'timer':
      return false;
    case 'skew':
      return isLongSleep(event);
    default:
      return true;
  }
}

const isAboutClients = (message: Message): boolean =>
  message.kind === 'AppendEntries'
    ? message.entries.length > 0
    : ['Request', 'Reply', 'ConfirmLeader', 'ConfirmLeaderReply'].includes(message.kind);

function shownEvents(trace: Trace<Raft>): Trace<Raft> {
  const leaders = new Map<string, boolean>();
  return trace.filter((event) => {
    // The state of a simulated client has no role.
    if (!('state' in event) || !event.state?.role) return isShown(event);
    const { me, role } = event.state;
    const wasLeader = leaders.get(me) ?? false;
    leaders.set(me, role.kind === 'leader');
    return wasLeader !== leaders.get(me) || isShown(event);
  });
}
