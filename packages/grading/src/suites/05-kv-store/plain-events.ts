/** Chooses the events that explain a failed scenario, and puts them into sentences. `replay` shows all events. */
import type { Address, Trace, TraceEvent } from '@weekend/protocol';
import type { Answer, Message, Raft, Request } from '@weekend/raft';
import { membersAt } from '@weekend/raft';
import { handlingNode } from '@weekend/trace-view/words';
import { isLongSleep } from '../../long-sleep.ts';
import type { RuleViolation } from '../../suite.ts';
import { event } from './check.ts';
import { formatId, formatReply, formatRequest, isSameId, keyOf, quote } from './client-requests.ts';

/** A sentence about the event at position `at` of the trace. A change of the network is between two positions. */
export interface Line {
  at: number;
  text: string;
  /** Whether it is enough to count this request or entry. */
  isMinor?: boolean;
  isWrong?: boolean;
}

/** The values of a mistake that select the events. */
type Subject = Partial<Record<'id' | 'client' | 'request' | 'key' | 'field', string>> & Record<string, unknown>;

const isUnanswered = ({ id }: Subject): boolean => id === 'no-reply' || id === 'not-a-reply';

/** Replaces the events of a failure by these lines. Their positions refer to `trace`, of which a report may keep only the end. */
export function withLines(broken: RuleViolation, trace: Trace<Raft>, tell: (about: Subject) => Line[]): RuleViolation {
  const lines = tell({ ...broken.mistake?.values, id: broken.mistake?.id ?? '' });
  const position = (at: number): number => (broken.trace as Trace<Raft>).indexOf(trace[at] as TraceEvent<Raft>);
  const handlerOf = (at: number) => position(trace.findLastIndex((each, i) => i <= at && handlingNode(each)));
  const wrong = lines.find(({ isWrong }) => isWrong);
  const events = lines.map(({ at, text, isWrong }) => ({
    text,
    ...(position(at) >= 0 && { event: isWrong ? handlerOf(at) : position(at) }),
    ...(isWrong && { role: 'deciding' as const }),
  }));
  const deciding = wrong && position(wrong.at) >= 0 && { event: handlerOf(wrong.at), reply: position(wrong.at) };
  return { ...broken, events, ...deciding };
}

/** Lists the entries that a follower applied, and its last reply. Of a long log, lists only the entries that matter. */
export function followerLines(trace: Trace<Raft>, about: Subject): Line[] {
  const reply = messages(trace, 'send', 'Reply').at(-1);
  if (!about.request || !reply || isUnanswered(about)) return [];
  const entries = messages(trace, 'deliver', 'AppendEntries')
    .flatMap(({ at, entries }) => entries.map(({ command }) => ({ at, command })))
    .map(({ at, command }, i, { length }): Line => {
      const request = command.kind === 'write' && { id: command.id, ask: command.write };
      const text = event('kv-applies', { index: i + 1, command: request ? describeRequest(request) : 'no-op' });
      const isNamed = length <= 6 || [about.found, about.expected, about.entry].includes(i + 1);
      return { at, text, isMinor: !isNamed && !(request && keyOf(request.ask) === about.key && i > length - 4) };
    });
  const text = event('kv-answers', { request: about.request, reply: describeAnswer(reply.answer, about) });
  return fold([...entries, ...nodeLines(trace), { at: reply.at, text, isWrong: true }], 'kv-other-entries');
}

/** Lists the faults, the changes of leader and the requests, up to the wrong reply. `notes`: the changes of the network. */
export function clusterLines(trace: Trace<Raft>, notes: readonly Line[], about: Subject): Line[] {
  const sent = messages(trace, 'deliver', 'Request');
  const named = sent.find(({ from, id }) => from === about.client && formatId(id) === about.requestId);
  if (!named) return [];
  const own = sent.filter(({ from, id }) => from === named.from && isSameId(id, named.id));
  const replies = ownReplies(trace, named, about);
  const end = replies.find(({ isWrong }) => isWrong)?.at ?? trace.length;
  const others = otherRequests(trace, own, notes, about).filter(({ isMinor }) => !isMinor || isUnanswered(about));
  const attempts = own.map((each) => ({ at: each.at, text: describeAttempt(each, each !== named) }));
  const rounds = 'mode' in named.ask && named.ask.mode !== 'stale' ? roundLines(trace.slice(0, end), named, about) : [];
  const all = [...notes, ...nodeLines(trace), ...attempts, ...replies, ...others, ...rounds];
  const lines = withPauses(
    fold(
      all.filter(({ at }) => at <= end),
      'kv-other-requests',
    ),
    trace,
    about,
  );
  const size = new Set(trace.map(handlingNode).filter((node) => node)).size;
  const cluster = size === 3 ? [] : [{ at: -1, text: size === 1 ? event('kv-one-node') : event('kv-nodes', { size }) }];
  return lines.length > 12
    ? [{ at: -1, text: event('kv-earlier-events') }, ...lines.slice(-11)]
    : [...cluster, ...lines];
}

/** Returns the messages of one kind that were sent or delivered, each with its position. */
const messages = <Kind extends Message['kind']>(trace: Trace<Raft>, step: 'send' | 'deliver', kind: Kind) =>
  trace.flatMap((each, at) =>
    each.kind === step && each.message.kind === kind ? [{ ...each.message, from: each.from, to: each.to, at }] : [],
  ) as Traced<Kind>[];

type Traced<Kind> = Extract<Message, { kind: Kind }> & { from: Address; to: Address; at: number };

/** Sorts the lines and leaves out repeated ones. Replaces several minor lines in a row by their number. */
function fold(lines: readonly Line[], id: 'kv-other-requests' | 'kv-other-entries'): Line[] {
  let count = 0;
  return lines
    .toSorted((a, b) => a.at - b.at)
    .flatMap((line, i, all) => {
      count = line.isMinor ? count + 1 : 0;
      if (line.isMinor ? all[i + 1]?.isMinor : !line.isWrong && line.text === all[i - 1]?.text) return [];
      return count > 1 ? { at: line.at, text: event(id, { count }) } : line;
    });
}

/** Adds the time between the lines, if the mistake is about time. */
function withPauses(lines: Line[], trace: Trace<Raft>, { id = '', node }: Subject): Line[] {
  if (!['lease-too-long', 'wrong-last-contact', 'wrong-known-leader'].includes(id)) return lines;
  const times = lines.map(({ at }) => trace[Math.floor(at)]?.at ?? 0);
  const [rate = 1] = trace.flatMap((each) => (each.kind === 'skew' && each.node === node ? each.rate : []));
  return lines.flatMap((line, i) => {
    const ms = Math.round((times[i] ?? 0) - (times[i - 1] ?? 0));
    const clock = { ms, node: String(node), percent: Math.round(100 * rate), own: Math.round(ms * rate) };
    const text = rate === 1 ? event('kv-time', { ms }) : event('kv-time-on-clock', clock);
    return ms >= 40 && i > 2 ? [{ at: -1, text }, line] : line;
  });
}

function nodeLines(trace: Trace<Raft>): Line[] {
  const leads = new Map<Address, boolean>();
  return trace.flatMap((each, at): Line | [] => {
    if (each.kind === 'crash') return { at, text: event('kv-crashes', { node: each.node }) };
    if (each.kind === 'skew' && isLongSleep(each)) return { at, text: event('kv-sleeps', { node: each.node }) };
    if (!('state' in each) || !each.state) return [];
    const { me: node, role, currentTerm: term } = each.state;
    const wasLeader = leads.get(node);
    leads.set(node, role.kind === 'leader');
    if (each.kind === 'boot' && wasLeader !== undefined) return { at, text: event('kv-restarts', { node }) };
    if (Boolean(wasLeader) === leads.get(node)) return [];
    return { at, text: event(wasLeader ? stepDownEvent(each.state, each.kind) : 'kv-elected', { node, term }) };
  });
}

function stepDownEvent(state: Raft['State'], cause: string): 'kv-removed' | 'kv-no-majority' | 'kv-steps-down' {
  if (!membersAt(state, state.commitIndex).members.voters.includes(state.me)) return 'kv-removed';
  return cause === 'timer' ? 'kv-no-majority' : 'kv-steps-down';
}

/** Lists the replies to the request that the mistake names, and marks the wrong or missing one. */
function ownReplies(trace: Trace<Raft>, { from: client, to: node, id }: Traced<'Request'>, about: Subject): Line[] {
  const replies = messages(trace, 'send', 'Reply').filter(
    (each) => each.to === client && (isSameId(each.id, id) || about.id === 'wrong-request-id'),
  );
  const isMissing = isUnanswered(about) || replies.length === 0;
  const wrong = replies.find(({ answer }) => formatReply(answer) === (about.reply ?? about.second)) ?? replies.at(-1);
  const lines = replies.map(({ from: node, answer, at }) => {
    const values = { node, client, reply: describeAnswer(answer, about) };
    const entry = answer.kind === 'read' && !about.field && describeApplied(trace.slice(0, at), node, answer.index);
    const text = entry ? event('kv-applies-and-replies', { ...values, entry }) : event('kv-replies', values);
    return { at, text, isWrong: !isMissing && at === wrong?.at };
  });
  if (!isMissing) return lines;

  const values = { node: String(about.node ?? node), client };
  if (about.id !== 'not-a-reply')
    return [...lines, { at: trace.length, text: event('kv-no-reply', values), isWrong: true }];
  const at = trace.findLastIndex(
    (each) => each.kind === 'send' && each.from === values.node && each.to === client && each.message.kind !== 'Reply',
  );
  return [...lines, { at, text: event('kv-not-a-reply', { ...values, sent: String(about.sent) }), isWrong: true }];
}

/** Describes entry `index`, which the reply to a read names, if the node has applied it in the last handler call of `trace`. */
function describeApplied(trace: Trace<Raft>, node: Address, index: number): string | undefined {
  const [before, after] = trace
    .flatMap((each) => ('state' in each && each.state?.me === node ? each.state : []))
    .slice(-2);
  const entry = before && after && before.lastApplied < index && index <= after.lastApplied && after.log[index - 1];
  if (!entry) return undefined;
  return event(entry.command.kind === 'write' ? 'kv-entry' : 'kv-no-op', { index, term: entry.term });
}

/**
 * Lists each other request in one line, with its result if that follows directly. Only the last three earlier writes to the
 * same key, repeated reads, the next three requests from the same address, and a client that the mistake names are important.
 */
function otherRequests(
  trace: Trace<Raft>,
  own: readonly Traced<'Request'>[],
  notes: readonly Line[],
  about: Subject,
): Line[] {
  const [sent, replies] = [messages(trace, 'deliver', 'Request'), messages(trace, 'send', 'Reply')];
  const { at: last, ask: named, from: client } = own.at(-1) as Traced<'Request'>;
  const others = sent.filter(({ at }) => !own.some((each) => each.at === at));
  const writes = others.filter(({ at, ask }) => at < last && !('mode' in ask) && keyOf(ask).startsWith(keyOf(named)));
  const important = [...writes.slice(-3), ...others.filter(({ at, from }) => at > last && from === client).slice(0, 3)];
  return others.map((request) => {
    const { at, from, to: node, id } = request;
    const isRepeated = sent.some((each) => each.at < at && each.from === from && isSameId(each.id, id));
    const text = describeAttempt(request, isRepeated);
    const next = [...sent, ...notes].filter((each) => each.at > at).map((each) => each.at);
    const reply = replies.find((each) => each.at > at);
    const answer =
      reply?.to === from && isSameId(reply.id, id) && reply.at < Math.min(...next) ? reply.answer : undefined;
    const result =
      answer?.kind === 'written' &&
      event(answer.done ? 'kv-confirmed' : 'kv-refused', { text, node, index: answer.index });
    return {
      at,
      text: result || text,
      isMinor: !important.includes(request) && from !== about.otherClient && !(isRepeated && 'mode' in request.ask),
    };
  });
}

/** Lists the last two rounds of confirmation that matter for a read. For a lease, that is the last confirmed round. */
function roundLines(trace: Trace<Raft>, { to: node, at: start }: Traced<'Request'>, { id }: Subject): Line[] {
  const isLease = id === 'lease-too-long';
  const nameOf = ({ term, round }: { term: number; round: number }) => `${term} ${round}`;
  const sent = messages(trace, 'send', 'ConfirmLeader').filter(({ from }) => from === node);
  const replies = messages(trace, 'deliver', 'ConfirmLeaderReply').filter(
    ({ to, at }) => to === node && (isLease || at > start),
  );
  const recent = [...sent.filter(({ at }) => at > start && !isLease), ...replies].sort((a, b) => a.at - b.at);
  return [...new Set(recent.map(nameOf))].slice(isLease ? -1 : -2).flatMap((name) => {
    const [first, own] = [sent.find((each) => nameOf(each) === name), replies.filter((each) => nameOf(each) === name)];
    const [last, from] = [own.at(-1), [...new Set(own.map(({ from }) => from))].join(', ')];
    return [
      first ? { at: first.at, text: event('kv-starts-round', { node, term: first.term, round: first.round }) } : [],
      last
        ? { at: last.at, text: event('kv-round-confirmed', { node, term: last.term, round: last.round, from }) }
        : [],
    ].flat();
  });
}

const describeAttempt = (request: Traced<'Request'>, isRepeated: boolean): string =>
  event(isRepeated ? 'kv-repeats' : 'kv-sends', {
    client: request.from,
    node: request.to,
    request: describeRequest(request),
  });

function describeRequest({ id: { session, seq }, ask }: Pick<Request, 'id' | 'ask'>): string {
  const request = `\`${formatRequest(ask)}\``;
  const text = 'flags' in ask && ask.flags !== 0 ? event('kv-with-flags', { request, flags: ask.flags }) : request;
  return session === null ? text : event('kv-in-session', { request: text, session: quote(session), seq });
}

/** Describes only the part of a reply that the mistake is about. */
export function describeAnswer(answer: Answer, { id, field, found }: Subject): string {
  if (answer.kind !== 'read') return formatReply(answer);
  if (field) return `\`${field}: ${found}\``;
  const { 0: first, length: count } = answer.pairs;
  if (!first) return event('kv-no-value');
  if (!id?.startsWith('key')) return event('kv-value', { value: quote(first.value) });
  const keys = answer.pairs.map(({ key }) => quote(key)).join(', ');
  return count > 8 ? event('kv-many-keys', { count }) : event('kv-keys', { keys });
}
