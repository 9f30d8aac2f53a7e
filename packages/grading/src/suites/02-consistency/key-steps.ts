/** Follows one key through a failed run of replicas, and finds the step in which a replica got the wrong version. */
import type { VectorClock, Version } from '@weekend/consistency';
import type { Address, Shape, Trace } from '@weekend/protocol';
import { handlingNode } from '@weekend/trace-view/words';

export type Stored = Partial<Version> | undefined;

/** The id and the values of the mistake. */
export type Focus = Record<'id' | 'node' | 'client' | 'key' | 'reason', string> &
  Partial<Record<'other' | 'found' | 'expected', string>>;

const delivered = ['Put', 'Get', 'Gossip', 'Update', 'Forward', 'Ordered', 'Replicate', 'Replicated', 'View'] as const;

/** The fields of all messages. A student's message may lack any of them. */
type Message = Partial<
  Record<'kind' | 'key' | 'value' | 'primary' | 'backup' | 'client' | 'id', string> &
    Record<'clock' | 'after', VectorClock> & {
      number: number;
      version: Version;
      write: Message;
      entries: Record<string, Version>;
    }
>;

/** An event, with the version in its message and the version that the receiver has before and after it. */
export interface Step {
  kind: (typeof delivered)[number] | 'timer' | 'delayed' | 'Reply' | 'written' | 'Refused';
  index: number;
  from: Address;
  to: Address;
  key: string;
  message: Message;
  carried?: Stored;
  before?: Stored;
  after?: Stored;
}

/** Returns the steps that can have influenced the failing replica, until its reply to the client. */
export function selectSteps(trace: Trace<Shape>, focus: Focus): Step[] {
  const { node, other, client, reason } = focus;
  const all = trace.flatMap(({ isInGap }, index) => (isInGap ? [] : (stepAt(trace, index, focus) ?? [])));
  const request = all.findLast(({ from }) => from === client)?.index ?? 0;
  const end = all.find(({ to, index }) => to === client && index > request)?.index ?? trace.length;
  const needsAllKeys = /^(cause-|client-saw|separate-keys|not-applied-here)/.test(reason);
  const nodes = [node, other];
  const isNeeded = (step: Step): boolean => {
    const { kind, from, to, key, index } = step;
    const isOfSession = index >= request || reason.startsWith('client-saw');
    if ([from, to].includes(client) && isOfSession) return true;
    if (key !== focus.key && !needsAllKeys) return false;
    const byKind: Partial<Record<Step['kind'], boolean>> = {
      Put: true,
      Get: false,
      timer: changes(step),
      delayed: (reason === 'backup-behind' ? from : to) === node && mustWait.test(reason),
      Forward: from !== to || focus.id === 'no-reply',
      Ordered: to === node,
      Replicated: to === node && (index > request || changes(step)),
    };
    return byKind[kind] ?? (nodes.includes(to) && isNewInformation(step, all));
  };
  const steps: Step[] = [];
  for (const step of all.toReversed()) {
    if (step.index > end || !isNeeded(step)) continue;
    steps.unshift(step);
    if (step.kind !== 'delayed') nodes.push(step.from, step.to);
  }
  // After the first wrong step, gossip can move two versions back and forth.
  const wrong = steps.find(breaksOrder)?.index ?? end;
  const last = steps.findLast((step) => step.to === node && changes(step));
  return steps.filter((step) => step.index <= wrong || step.kind !== 'Gossip' || step === last);
}

const mustWait = /^(cause-missing|client-saw-more|not-applied-here|backup-behind)/;

function stepAt(trace: Trace<Shape>, index: number, focus: Focus): Step | undefined {
  const each = trace[index];
  if (each?.kind !== 'deliver' && each?.kind !== 'send' && each?.kind !== 'timer') return undefined;
  const { from, to, message }: { from: Address; to: Address; message: Message } =
    each.kind === 'timer' ? { from: each.node, to: each.node, message: {} } : each;
  const write = message.write ?? message;
  const key = write.key ?? focus.key;
  const step = { index, from, to, key, message, carried: versionIn(write, key) };
  if (each.kind === 'send') {
    const kind = kindOfSent(trace.slice(0, index), step);
    const isDelivered = trace.some((other) => other.kind === 'deliver' && other.id === each.id);
    return (kind === 'delayed' ? write.key && !isDelivered : to === focus.client) ? { ...step, kind } : undefined;
  }
  const kind = each.kind === 'timer' ? 'timer' : delivered.find((name) => name === message.kind);
  return kind && { ...step, kind, before: storedAt(trace, index - 1, step), after: storedAt(trace, index, step) };
}

const versionIn = ({ version, entries, value }: Message, key: string): Stored =>
  version ?? (value === undefined ? entries?.[key] : { value });

function storedAt(trace: Trace<Shape>, index: number, { to, key }: Omit<Step, 'kind'>): Stored {
  const last = trace.findLast((each, i) => i <= index && handlingNode(each) === to);
  const { entries, values } = Reflect.get(last ?? {}, 'state') ?? {};
  return values ? { value: values[key] } : entries?.[key];
}

function kindOfSent(earlier: Trace<Shape>, { to, message }: Omit<Step, 'kind'>): Step['kind'] {
  if (message.kind !== 'Reply') return message.kind === 'Refused' ? 'Refused' : 'delayed';
  const request = earlier.findLast((each) => each.kind === 'deliver' && each.from === to);
  return request?.kind === 'deliver' && request.message.kind === 'Put' ? 'written' : 'Reply';
}

/** Gossip that changes nothing is news only the first time that it brings another version. */
function isNewInformation(step: Step, all: readonly Step[]): boolean {
  const { kind, to, carried, before } = step;
  if (changes(step) || kind !== 'Gossip') return true;
  const isSame = (other: Step) => other.to === to && isEqual([other.carried, other.before], [carried, before]);
  return carried !== undefined && !isEqual(carried, before) && all.find(isSame) === step;
}

/** Returns whether a replica with versions has certainly stored the wrong one in this step. */
function breaksOrder(step: Step): boolean {
  const { kind, message, carried, before, after } = step;
  const [received, old, stored] = [carried, before, after].map((version) => version?.time ?? -Infinity) as [
    number,
    number,
    number,
  ];
  if (before && before.time === undefined) return false;
  if (kind === 'Put') return Object.keys(message.after ?? {}).length === 0 && stored <= old;
  if (kind === 'Gossip') return stored < Math.max(received, old) || (changes(step) && !isEqual(after, carried));
  return stored < old;
}

/** Returns 'not-sent' if the expected value never reached the replica, and undefined if the reply itself looks wrong. */
export function findFault(steps: readonly Step[], { id, node, key, expected }: Focus): Step | 'not-sent' | undefined {
  if (id !== 'wrong-value' && id !== 'copies-differ') return undefined;
  const isExpected = (stored: Stored): boolean => JSON.stringify(stored?.value ?? null) === expected;
  const own = steps.filter(({ to, kind }) => to === node && kind !== 'delayed');
  if (isExpected(own.at(-1)?.before)) return undefined;
  const put = steps.findLast((step) => step.kind === 'Put' && step.key === key && isExpected(step.carried));
  const wrongSteps = steps.filter((step) => step.key === key && breaksOrder(step));
  // A wrong step before the write of the expected value can belong to another mistake.
  const wrong = wrongSteps.find(({ index }) => index >= (put?.index ?? 0)) ?? wrongSteps[0];
  if (wrong || expected === undefined) return wrong;
  const write = own.findLast((step) => step.key === key && step.carried && isExpected(step.carried));
  if (!write && (put || expected !== 'null')) return 'not-sent';
  const later = own.filter((step) => step.index >= (write?.index ?? 0) && step.kind !== 'Get');
  const overwritten = later.findLast((step) => step.key === key && changes(step) && isExpected(step.before));
  return overwritten ?? later.findLast(({ kind }) => kind !== 'View');
}

export const changes = ({ before, after }: Step): boolean => !isEqual(before, after);
export const formatValue = (stored: Stored): string => `${JSON.stringify(stored ? stored.value : null)}`;
const isEqual = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);
