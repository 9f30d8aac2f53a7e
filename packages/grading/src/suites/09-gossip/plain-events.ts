/** Describes a failed run in sentences. Keeps only the events of one probe, or those about one member or one update. */
import type { Gossip, State, Update } from '@weekend/gossip';
import type { Trace, TraceEvent } from '@weekend/protocol';
import { handlingNode, narrate } from '@weekend/trace-view/words';
import type { EventLine, RuleViolation } from '../../suite.ts';
import { event } from './check.ts';
import type { en } from './texts/en.ts';
import { stated } from './texts/values.ts';

type Event = TraceEvent<Gossip>;
type Id = keyof typeof en.mistakes;

/** The trace, with the id and the values of the mistake. */
type Run = { trace: Trace<Gossip>; id: Id; node: string; member: string; sequence?: number } & Partial<
  Record<'target' | 'requester' | 'helper' | 'update', string>
>;

/** Each function returns the indexes of the events to show. The statements of the other mistakes need no events. */
const selections: readonly [select: (run: Run) => number[], ids: Id[]][] = [
  [ofLastHandler, ['ping-without-ack', 'no-ping', 'several-pings', 'pings-itself', 'request-ignored']],
  [ofProbe, ['useless-helper', 'wrong-number-of-helpers', 'help-after-ack', 'ack-invented', 'ack-not-passed-on']],
  [untilProbeTimeout, ['accused-before-help']],
  [
    ofEndedProbe,
    ['silence-ignored', 'wrong-accusation', 'wrong-ack-counts', 'accused-despite-ack', 'relayed-ack-ignored'],
  ],
  [
    ofMember,
    [
      'update-dropped',
      'never-dead',
      'no-time-to-refute',
      'dead-despite-refutation',
      'incarnation-raised-by-others',
      'comes-back',
    ],
  ],
  [withLastSent, ['old-news-again', 'leaves-silently']],
];

const maxLines = 7;

export function withPlainEvents(report: RuleViolation | undefined): RuleViolation | undefined {
  const values: Partial<Run> = report?.mistake?.values ?? {};
  if (!report?.trace || !(values.node || 'members' in values)) return report;
  const member = values.target ?? values.member ?? values.update?.split(' ')[0] ?? values.node;
  const run = { ...values, trace: report.trace, id: report.mistake?.id, member } as Run;
  const selected =
    selections
      .find(([, ids]) => ids.includes(run.id))?.[0](run)
      .slice(-maxLines) ?? [];
  const lines = selected.map((index): EventLine => ({ text: describe(run, index), event: index }));
  if (run.id === 'never-dead' && !selected.some((index) => isTimer(run.trace[index], `suspicion ${member}`)))
    lines.push({ text: event('member-no-timeout', { member: run.member, periods: Reflect.get(run, 'periods') }) });
  const fault = selected.find((index) => isRemoved(run, index));
  const marked = lines.find((line) => fault !== undefined && line.event === fault) ?? lines.at(-1);
  if (marked) marked.role = 'deciding';
  const turn = fault ?? selected.findLast((index) => handlingNode(run.trace[index] as Event));
  return { ...report, events: lines, ...(turn !== undefined && { event: turn }) };
}

const indexesOf = ({ trace }: Run, isShown: (each: Event, index: number) => unknown): number[] =>
  trace.flatMap((each, index) => (each.kind !== 'boot' && isShown(each, index) ? index : []));

const isTimer = (each: Event | undefined, timer: string): boolean => each?.kind === 'timer' && each.timer === timer;

const messageOf = (each?: Event): { kind?: string; sequence?: number; target?: string; updates?: readonly Update[] } =>
  each && 'message' in each ? each.message : {};

function ofLastHandler(run: Run): number[] {
  const last = run.trace.findLastIndex(handlingNode);
  return indexesOf(run, (_, index) => index >= last);
}

function untilProbeTimeout(run: Run): number[] {
  const timeout = run.trace.findIndex((each) => isTimer(each, 'probe-timeout'));
  return ofProbe({ ...run, trace: run.trace.slice(0, timeout + 1) });
}

/** Returns the events from the ping to the target, or from the request to ping it. */
function ofProbe(run: Run): number[] {
  const { trace, id, target, requester, helper } = run;
  const sequence = run.sequence ?? Reflect.get(run, 'expected');
  const first = trace.findLastIndex((each, i) => {
    if (!('message' in each)) return false;
    const message = messageOf(each);
    if (requester) return each.from === requester && message.target === target && message.sequence === sequence;
    const isInPeriod = isTimer(trace.slice(0, i).findLast(handlingNode), 'probe');
    return each.kind === 'send' && message.kind === 'ping' && each.to === target && isInPeriod;
  });
  const numbers = [first, first + 1].map((index) => messageOf(trace[index]).sequence);
  const isShown = (each: Event & { from: string; to: string }, index: number): boolean => {
    const message = messageOf(each);
    if (requester && ofLastHandler(run).includes(index)) return each.kind !== 'send' || each.to === requester;
    if (each.kind === 'send' && message.kind === 'indirect-ping')
      return /help|relayed/.test(id) && trace[index - 1]?.kind !== 'send';
    if (each.kind === 'send') return index <= first + 1 && each.to === target;
    const isNamedAck = message.kind === 'ack' && (each.from === helper || message.sequence === run.sequence);
    return (
      index === first || isNamedAck || (each.from === target && !message.target && numbers.includes(message.sequence))
    );
  };
  return indexesOf(run, (each, index) => {
    const isOwn =
      'message' in each ? isShown(each, index) : !requester && each.kind === 'timer' && /^probe/.test(each.timer);
    return index >= first && (isOwn || isRemoved(run, index));
  });
}

function ofEndedProbe(run: Run): number[] {
  return ofProbe({ ...run, trace: run.trace.slice(0, run.trace.findLastIndex((each) => isTimer(each, 'probe')) + 1) });
}

/** Returns the events that bring an update about the member, or change its entry. */
function ofMember(run: Run): number[] {
  const { id, member, update } = run;
  const changes = (index: number): boolean => entryAt(run, index, true) !== entryAt(run, index);
  const shown = indexesOf(run, (each, index) => {
    const isNamed = isTimer(each, `suspicion ${member}`) || messageOf(each).kind === 'leave';
    return handlingNode(each) && (isNamed || changes(index) || isRemoved(run, index) || updatesOf(run, each).length);
  });
  const start = id === 'update-dropped' && shown.find((index) => `${member} is ${entryAt(run, index)}` === update);
  return shown.filter((index) => index >= (start || 0));
}

function withLastSent(run: Run): number[] {
  const sent = indexesOf(run, (each) => each.kind === 'send' && updatesOf(run, each).length).at(-1) ?? 0;
  return [...ofMember(run), ...(ofLastHandler(run).includes(sent) ? [sent] : [])];
}

function describe(run: Run, index: number): string {
  const { id, node, member, update = '' } = run;
  if (run.trace[index]?.isInGap) return narrate(run.trace, index).join();
  let text = sentenceOf(run, index);
  if (!handlingNode(run.trace[index] as Event)) return text;
  const [before, entry] = [entryAt(run, index, true), entryAt(run, index)];
  if (id === 'wrong-accusation' && before !== entryAt(run, index - 1))
    text = event('member-set-up', { node, member, entry: before, text });
  if (before !== entry) text = event(entry === 'unknown' ? 'member-gone' : 'member-now', { text, node, member, entry });
  if (isRemoved(run, index))
    return event(update ? 'member-dequeued' : run.requester ? 'member-relay-removed' : 'member-probe-ended', {
      text,
      update,
      requester: `${run.requester}`,
    });
  return id === 'update-dropped' && !isKept(run, index) ? event('member-not-queued', { text, update }) : text;
}

function sentenceOf(run: Run, index: number): string {
  const { trace, node, target } = run;
  const each = trace[index] as Event;
  if (isTimer(each, 'probe')) return event('member-period');
  if (isTimer(each, 'probe-timeout')) return event('member-half-period');
  if (each.kind === 'timer') return event('member-timeout', { timer: each.timer });
  if (!('message' in each)) return '';
  const { from, to, message } = each;
  const own = target || 'sequence' in run ? [] : updatesOf(run, each);
  const updates = own.length === 0 && message.kind === 'gossip' ? (message.updates ?? []).slice(0, 3) : own;
  if (updates.length > 0) return describeUpdates(node, each, updates);
  const end = trace.findIndex(
    (other, i) => i >= index && (other.kind !== 'send' || other.message.kind !== 'indirect-ping'),
  );
  const helpers = trace.slice(index, end < 0 ? undefined : end).map((other) => Reflect.get(other, 'to'));
  const bare = { ...message, updates: [] };
  return narrate<Gossip>([{ kind: 'send', at: 0, id: 0, from, to: helpers.join(', ') || to, message: bare }], 0).join();
}

function describeUpdates(node: string, each: Event, updates: readonly Update[]): string {
  const values = { node, updates: updates.map((one) => `\`${formatUpdate(one)}\``).join(', ') };
  const text = event(each.kind === 'send' ? 'member-sends' : 'member-receives', values);
  const others = (messageOf(each).updates?.length ?? 0) - updates.length;
  return others > 0 ? event('member-other-updates', { text, others }) : text;
}

const updatesOf = ({ update, member }: Run, each: Event): Update[] =>
  (messageOf(each).updates ?? []).filter((one) =>
    one.kind === 'event' ? formatUpdate(one) === update : one.member === member,
  );

/** Returns the node's state after the event, or just before it. */
function stateAt({ trace, node }: Run, index: number, isBefore = false): State | undefined {
  const turn = trace.findLast((each, i) => i <= index - Number(isBefore) && handlingNode(each) === node);
  return (isBefore && Reflect.get(trace[index] ?? {}, 'setUp')) || Reflect.get(turn ?? {}, 'state');
}

const entryAt = (run: Run, index: number, isBefore = false): string =>
  stated(stateAt(run, index, isBefore)?.members[run.member]);

/** Returns whether the state still contains the update, the request or the probe that the mistake is about. */
function isKept(run: Run, index: number): boolean {
  const { outgoing = [], relays = [], probe } = stateAt(run, index) ?? {};
  if (run.id === 'update-dropped') return outgoing.some(({ update }) => update && formatUpdate(update) === run.update);
  if (run.id === 'ack-not-passed-on') return relays.some(({ requester }) => requester === run.requester);
  return /silence-ignored|wrong-ack-counts/.test(run.id) && probe?.target === run.target;
}

/** Returns whether the event removes that item too early. A probe and a request may end with the last shown event. */
function isRemoved(run: Run, index: number): boolean {
  const mayEnd = run.requester ? ofLastHandler(run).includes(index) : run.target && isTimer(run.trace[index], 'probe');
  return !mayEnd && isKept(run, index - 1) && !isKept(run, index);
}

export const formatUpdate = (each: Update): string =>
  each.kind === 'event'
    ? `event ${each.name} (payload "${each.payload}", time ${each.time})`
    : `${each.member} is ${each.kind} (incarnation ${each.incarnation})`;
