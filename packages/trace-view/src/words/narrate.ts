/** Puts the events of a run into plain words, each with what it changed on its node. */
import type { Address, Shape, Trace, TraceEvent } from '@weekend/protocol';
import { encodeEvent } from './events.ts';
import { encodeCommands, encodeMessage } from './messages.ts';
import { changedPredicates, encodePredicates, joinPredicates } from './node-state.ts';
import { phrase } from './templates.ts';

export interface NarrateOptions {
  /** Replaces the receiver of a message that went to several nodes. */
  receivers?: string | undefined;
  /** Whether the run is about clients. Then entries are shown by their commands, and of a node only its role. */
  isAboutClients?: boolean | undefined;
  /** Whether the run is about replication. Then a heartbeat always shows its `prevLogIndex`. */
  isAboutLog?: boolean | undefined;
  /** Replaces the event's own sentence. */
  sentence?: string | undefined;
}

/** The fields of messages that decide which details a reader needs. */
type Message = { kind: string; id?: unknown; success?: boolean; matchIndex?: number };

/** Returns the encoded lines of event `index`: the test's changes to the node, if there are any, and then the event. */
export function narrate<S extends Shape>(trace: Trace<S>, index: number, options: NarrateOptions = {}): string[] {
  const event = trace[index] as TraceEvent<S>;
  if (event.isInGap) return [phrase('gap')];
  const text = options.sentence ?? sentenceOf(trace, index, options);
  const node = handlingNode(event);
  if (node === undefined) return [isUndelivered(trace, event) ? phrase('on-its-way', { event: text }) : text];
  const { state, setUp } = event as { state?: object; setUp?: object };
  const previous = trace.findLast((each, i) => i < index && handlingNode(each) === node && 'state' in each);
  const before = (previous as { state?: object } | undefined)?.state;
  if (event.kind === 'boot') return [start(trace, node, state, previous !== undefined)];
  const sentence = isRepeated(trace, index) ? phrase('again', { event: text }) : text;
  const changes = state && !options.receivers?.includes(',') ? changedPredicates(setUp ?? before, state) : {};
  const isShown = ([topic]: [string, string]): boolean =>
    options.isAboutClients ? topic === 'role' : !isUsualIndex(topic, event);
  const facts = joinPredicates(Object.entries(changes).flatMap((change) => (isShown(change) ? change[1] : [])));
  const changedByTest = setUp ? joinPredicates(Object.values(changedPredicates(before, setUp))) : '';
  return [
    ...(changedByTest === '' ? [] : [phrase('set-up', { node, facts: changedByTest })]),
    facts === '' ? sentence : phrase('with-effect', { event: sentence, node, facts }),
  ];
}

function sentenceOf<S extends Shape>(trace: Trace<S>, index: number, options: NarrateOptions): string {
  const event = trace[index] as TraceEvent<S>;
  if (!('message' in event)) return encodeEvent(event) ?? '';
  const merged = { ...event, to: options.receivers ?? event.to };
  if (event.kind === 'drop') return encodeEvent(merged) ?? '';
  if (confirmsPut(trace, event)) return phrase('put-done', { from: merged.from, to: merged.to });
  const commands = options.isAboutClients && encodeCommands(merged);
  if (commands) return commands;
  const { sentence, details } = encodeMessage(merged);
  const { entries, prevLogIndex, prevLogTerm } = event.message as Record<string, unknown>;
  const isLogHeartbeat = options.isAboutLog && Array.isArray(entries) && entries.length === 0;
  if (!isLogHeartbeat) return hasNeedlessDetails(trace, index) ? sentence : (encodeEvent(merged) ?? '');
  // The details leave out the start of the log.
  const start = prevLogIndex === 0 && prevLogTerm === 0 && phrase('after-entry', { index: 0, term: 0 });
  return phrase('with-details', { sentence, details: [start, details].filter((each) => each).join('; ') });
}

const messageOf = <S extends Shape>(event: TraceEvent<S>): Message | undefined =>
  'message' in event ? event.message : undefined;

/** In stage 02, the reply to a write looks like the reply to a read of a missing key. */
const confirmsPut = <S extends Shape>(trace: Trace<S>, reply: { to: Address; message: Message }): boolean =>
  reply.message.kind === 'Reply' &&
  trace.some(
    (each) =>
      each.kind === 'deliver' &&
      each.from === reply.to &&
      each.message.kind === 'Put' &&
      messageOf(each)?.id === reply.message.id,
  );

/** Returns whether a message that the student's code sent had no bad effect, so that its other fields do not matter. */
function hasNeedlessDetails<S extends Shape>(trace: Trace<S>, index: number): boolean {
  const event = trace[index] as TraceEvent<S>;
  if (event.kind !== 'send') return false;
  const later = trace.slice(index + 1).map(messageOf);
  if (event.message.kind === 'RequestVote') return later.some((each) => each?.kind === 'RequestVoteReply');
  const replies = later.filter((each) => each?.kind === 'AppendEntriesReply');
  return event.message.kind === 'AppendEntries' && replies.length > 0 && replies.every((each) => each?.success);
}

/** Returns whether a leader's `matchIndex` or `nextIndex` has the value that the event makes a reader expect. */
function isUsualIndex<S extends Shape>(topic: string, event: TraceEvent<S>): boolean {
  const [, field, peer] = /^(matchIndex|nextIndex)\[(.*)\]$/.exec(topic) ?? [];
  if (field === undefined || peer === undefined) return false;
  const reply = messageOf(event);
  if (reply?.kind !== 'AppendEntriesReply') return field === 'nextIndex';
  const { role } = (event as { state: { role: Record<string, Record<Address, number>> } }).state;
  const [value, acknowledged = 0] = [role[field]?.[peer] ?? 0, reply.matchIndex];
  const isOfSender = event.kind === 'deliver' && event.from === peer && reply.success === true;
  return isOfSender && value === (field === 'matchIndex' ? acknowledged : acknowledged + 1);
}

/** Returns the node at which an event happens, even if no handler runs. */
export function nodeOf<S extends Shape>(event: TraceEvent<S>): Address | undefined {
  if (event.kind === 'deliver') return event.to;
  return 'node' in event ? event.node : undefined;
}

/** Returns the node whose handler runs in this event. */
export function handlingNode<S extends Shape>(event: TraceEvent<S>): Address | undefined {
  if (event.kind === 'deliver') return event.to;
  return event.kind === 'boot' || event.kind === 'timer' ? event.node : undefined;
}

function start<S extends Shape>(
  trace: Trace<S>,
  node: Address,
  state: { peers?: readonly Address[] } = {},
  isRestart: boolean,
): string {
  const { commitIndex: _, ...saved } = encodePredicates(state);
  const isAskedToVote = trace.some(
    (each) => each.kind === 'deliver' && each.to === node && /Vote$/.test(each.message.kind),
  );
  const shown = Object.entries(saved).filter(([topic]) => topic !== 'vote' || isAskedToVote || isRestart);
  const facts = joinPredicates(shown.map(([, text]) => text));
  if (facts === '') return phrase(isRestart ? 'restarts' : 'starts', { node });
  if (isRestart) return phrase('restarts-as', { node, facts });
  // The members say more than the number of peers, which was set at the first start.
  if ('members' in saved) return phrase('starts-with', { node, facts });
  const size = (state.peers?.length ?? 0) + 1;
  return phrase(size === 1 ? 'starts-alone' : 'starts-as', { node, size, facts });
}

/** Returns whether a sent message is for a simulated node. Scenarios deliver their messages by hand, with the id 0. */
const isUndelivered = <S extends Shape>(trace: Trace<S>, event: TraceEvent<S>): boolean =>
  event.kind === 'send' &&
  trace.some((each) => each.kind === 'boot' && each.node === event.to) &&
  trace.some((each) => each.kind === 'deliver' && each.id !== 0);

/** Returns whether the node has received a copy of this message before. */
function isRepeated<S extends Shape>(trace: Trace<S>, index: number): boolean {
  const event = trace[index] as TraceEvent<S>;
  if (event.kind !== 'deliver') return false;
  const copies = new Map(trace.flatMap((each) => (each.kind === 'duplicate' ? [[each.id, each.copyOf] as const] : [])));
  const original = (id: number): number => {
    const copyOf = copies.get(id);
    return copyOf === undefined ? id : original(copyOf);
  };
  const id = original(event.id);
  const earlier = trace.slice(0, index).filter((each) => each.kind === 'deliver' && each.to === event.to);
  // A scenario gives its messages no ids. There, only a vote or its request is known to be a copy if it is equal.
  const isEqual = (each: TraceEvent<S>): boolean =>
    'from' in each &&
    'message' in each &&
    JSON.stringify([each.from, each.message]) === JSON.stringify([event.from, event.message]);
  if (id === 0) return event.message.kind.startsWith('RequestVote') && earlier.some(isEqual);
  return earlier.some((each) => 'id' in each && original(each.id) === id);
}

/** Returns a node's state as an encoded line, for a run that begins in the middle. */
export function encodeState(node: Address, state: object): string {
  const { role = '', log = '', commitIndex = '' } = encodePredicates(state);
  return phrase('at-first', { node, facts: joinPredicates([role, log, commitIndex]) });
}
