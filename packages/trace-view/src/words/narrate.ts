/** Puts the events of a run into plain words, each with the facts that it changed on its node. */
import type { Address, Shape, Trace, TraceEvent } from '@weekend/protocol';
import { encodeEvent } from './events.ts';
import { encodeFacts, type Facts } from './facts.ts';
import { encodeCommands } from './messages.ts';
import { firstItems, phrase } from './templates.ts';

export interface NarrateOptions {
  /** Replaces the receiver of a message that went to several nodes. */
  receivers?: string | undefined;
  /** Whether the run is about clients. Then entries are shown by their commands, and of a node only its role. */
  isAboutClients?: boolean | undefined;
}

/** Returns the encoded lines of event `index`: the test's changes to the node, if there are any, and then the event. */
export function narrate<S extends Shape>(trace: Trace<S>, index: number, options: NarrateOptions = {}): string[] {
  const event = trace[index] as TraceEvent<S>;
  const text = sentenceOf(event, options);
  const node = handlingNode(event);
  if (node === undefined) return [isUndelivered(trace, event) ? phrase('on-its-way', { event: text }) : text];
  const { state, setUp } = event as { state?: object; setUp?: object };
  const previous = trace.findLast((each, i) => i < index && handlingNode(each) === node && 'state' in each);
  const before = (previous as { state?: object } | undefined)?.state;
  if (event.kind === 'boot') return [start(node, state, previous !== undefined)];
  const sentence = isRepeated(trace, index) ? phrase('again', { event: text }) : text;
  const hasOneReceiver = !options.receivers?.includes(',');
  const facts = state && hasOneReceiver ? changedFacts(setUp ?? before, state, options.isAboutClients) : '';
  const changedByTest = setUp ? changedFacts(before, setUp) : '';
  return [
    ...(changedByTest === '' ? [] : [phrase('set-up', { node, facts: changedByTest })]),
    facts === '' ? sentence : phrase('with-effect', { event: sentence, node, facts }),
  ];
}

function sentenceOf<S extends Shape>(event: TraceEvent<S>, { receivers, isAboutClients }: NarrateOptions): string {
  if (!('message' in event)) return encodeEvent(event) ?? '';
  const merged = { ...event, to: receivers ?? event.to };
  return (isAboutClients && event.kind !== 'drop' && encodeCommands(merged)) || (encodeEvent(merged) ?? '');
}

/** Returns the node whose handler runs in this event. */
export function handlingNode<S extends Shape>(event: TraceEvent<S>): Address | undefined {
  if (event.kind === 'deliver') return event.to;
  return event.kind === 'boot' || event.kind === 'timer' ? event.node : undefined;
}

function start(node: Address, state: { peers?: readonly Address[] } = {}, isRestart: boolean): string {
  const { commitIndex: _, ...saved } = encodeFacts(state);
  const facts = firstItems(Object.values(saved), 6).join(', ');
  if (facts === '') return phrase(isRestart ? 'restarts' : 'starts', { node });
  if (isRestart) return phrase('restarts-as', { node, facts });
  // The members say more than the number of peers, which was set at the first start.
  if ('voters' in saved) return phrase('starts-with', { node, facts });
  const size = (state.peers?.length ?? 0) + 1;
  return phrase(size === 1 ? 'starts-alone' : 'starts-as', { node, size, facts });
}

function changedFacts(earlier: object | undefined, later: object, onlyRole = false): string {
  const [before, after] = [encodeFacts(earlier ?? later), encodeFacts(later)];
  const changed = Object.keys(after).filter((topic) => isNews(topic, before, after) && (!onlyRole || topic === 'role'));
  return firstItems(
    changed.map((topic) => after[topic] as string),
    4,
  ).join(', ');
}

/** Leaves out what a reader expects anyway, such as the empty vote of a new term or the indexes of a new leader. */
function isNews(topic: string, before: Facts, after: Facts): boolean {
  const hasNewRole = before.role !== after.role;
  if (topic === 'leader' || (hasNewRole && topic.includes('Index['))) return false;
  if (hasNewRole && topic === 'vote')
    return after.vote !== phrase('no-vote') && after.role?.includes('follower') === true;
  return after[topic] !== before[topic];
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
  const original = (id: number): number => {
    const copy = trace.find((each) => each.kind === 'duplicate' && each.id === id);
    return copy?.kind === 'duplicate' ? original(copy.copyOf) : id;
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

/** Returns all facts of a node as an encoded line, for a run that begins in the middle. */
export const encodeState = (node: Address, state: object): string =>
  `${node}: ${Object.values(encodeFacts(state)).slice(0, 5).join(', ')}`;
