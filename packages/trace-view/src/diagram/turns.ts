/** Groups the events of a trace into turns: what happened to a node, how it changed, and what it replied. */
import type { Address, Shape, Trace, TracedMessage, TraceEvent } from '@weekend/protocol';
import { nodeOf } from '../words/narrate.ts';
import { type NodeView, viewNode } from './node-changes.ts';

export interface Turn {
  /** The index of `event` in the trace. */
  index: number;
  event: TraceEvent<Shape>;
  node: Address | undefined;
  /** What was known about each node before the event. */
  known: ReadonlyMap<Address, NodeView>;
  /** The node after the event. Undefined if no handler returned. */
  after: NodeView | undefined;
  /** `late`: a newer message overtook this one, or its term ended on its way. `again`: it has arrived before. */
  timing: 'late' | 'again' | undefined;
  /** The sent messages whose arrival the trace does not show, and votes that arrive late. */
  sends: TracedMessage<Shape>[];
}

export const isClient = (address: Address): boolean => /^(c\d+(\.\d+)?$|client)/.test(address);

/** All clients share this lane. */
export const clientLane = 'client';

export const laneOf = (address: Address): Address => (isClient(address) ? clientLane : address);

/** Returns the sender of a turn's message, its node, and the receiver of its first reply. */
export const participants = ({ event, node, sends: [first] }: Turn): Address[] =>
  [...('message' in event ? [event.from, event.to] : []), node, first?.to].filter((each) => each !== undefined);

export function findTurns(trace: Trace<Shape>): Turn[] {
  const settled = new Set(
    trace.flatMap((event) => (event.kind === 'deliver' || event.kind === 'drop' ? event.id : [])),
  );
  const network = new Network();
  const turns: Turn[] = [];
  let known = new Map<Address, NodeView>();
  for (const [index, event] of trace.entries()) {
    if (event.kind === 'send' && !settled.has(event.id))
      turns.findLast(({ node }) => node === event.from)?.sends.push(event);
    const node = nodeOf(event);
    const setUp = viewOf(event, 'setUp');
    if (node !== undefined && setUp) known = new Map(known).set(node, setUp);
    const timing = network.observe(event, index, known);
    if (timing === 'late') keepDelayedVote(turns, trace, event);
    if (!isTurn(event)) continue;
    const after = viewOf(event, 'state');
    turns.push({ index, event, node, known, after, timing, sends: [] });
    if (node !== undefined && after) known = new Map(known).set(node, after);
  }
  return turns.filter(({ event }) => !event.isInGap);
}

/** Also lists a late vote in the turn that sent it. Otherwise, it would seem to be sent when it arrives. */
function keepDelayedVote(turns: readonly Turn[], trace: Trace<Shape>, vote: TraceEvent<Shape>): void {
  if (vote.kind !== 'deliver' || vote.message?.kind !== 'RequestVoteReply') return;
  const sentAt = trace.findIndex((event) => event.kind === 'send' && event.id === vote.id);
  turns.findLast(({ index }) => index < sentAt)?.sends.push(vote);
}

const viewOf = (event: TraceEvent<Shape>, field: 'setUp' | 'state'): NodeView | undefined =>
  viewNode(Reflect.get(event, field));

const isTurn = ({ kind }: TraceEvent<Shape>): boolean =>
  !['send', 'inject', 'duplicate', 'save', 'network'].includes(kind);

interface Sending {
  index: number;
  receiverTerm: number | undefined;
  hasArrived: boolean;
}

/** Follows the messages, to recognize late and repeated ones. */
class Network {
  /** A copy shares the record of its original. */
  readonly #sendings = new Map<number, Sending>();
  /** For each link, when the newest message that has arrived was sent. */
  readonly #newest = new Map<string, number>();
  /** The messages of clients and nodes that a test plays. They have no `send` event, so a repetition is found by its content. */
  readonly #scripted = new Set<string>();

  observe(event: TraceEvent<Shape>, index: number, known: Turn['known']): Turn['timing'] {
    if (!('message' in event)) return undefined;
    const receiverTerm = known.get(event.to)?.term;
    if (event.kind === 'send') this.#sendings.set(event.id, { index, receiverTerm, hasArrived: false });
    const sending = this.#sendings.get(event.kind === 'duplicate' ? event.copyOf : event.id);
    if (sending) this.#sendings.set(event.id, sending);
    return event.kind === 'deliver' ? this.#arrive(event, sending, receiverTerm) : undefined;
  }

  #arrive({ from, to, message }: TracedMessage<Shape>, sending?: Sending, receiverTerm = 0): Turn['timing'] {
    const link = `${from} ${to}`;
    if (!sending) {
      const content = link + JSON.stringify(message);
      // Each heartbeat gets the same reply, which is no repetition by the network.
      const isRepeated = this.#scripted.has(content) && !content.includes('"AppendEntriesReply"');
      this.#scripted.add(content);
      return isRepeated ? 'again' : undefined;
    }
    if (sending.hasArrived) return 'again';
    sending.hasArrived = true;
    const newest = this.#newest.get(link) ?? 0;
    this.#newest.set(link, Math.max(newest, sending.index));
    const { term = receiverTerm } = Object(message) as { term?: number };
    const missedItsTerm = term < receiverTerm && sending.receiverTerm !== receiverTerm;
    return newest > sending.index || missedItsTerm ? 'late' : undefined;
  }
}
