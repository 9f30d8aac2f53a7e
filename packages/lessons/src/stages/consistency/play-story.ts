/** Plays the requests of a story on one of the four stores, with two replicas and a slow link between them. */
import {
  type Consistency,
  causalNode,
  eventualNode,
  primaryNode,
  type Refused,
  type SessionReply,
  sequentialNode,
  type VectorClock,
} from '@weekend/consistency';
import type { Address, Protocol, Shape } from '@weekend/protocol';
import { simulate } from '@weekend/simulator';
import type { Request, Story } from './stories.ts';

const nodes = { eventual: eventualNode, causal: causalNode, sequential: sequentialNode, linearizable: primaryNode };
export type Store = keyof typeof nodes;

/** The weakest store comes first. */
export const stores = Object.keys(nodes) as Store[];

/** A request that was sent at the time `from`. Its reply arrived at the time `to`. */
export interface Call extends Request {
  from: number;
  to?: number;
  reply?: SessionReply | Refused;
}

export const clientDelayMs = 50;
const tickMs = 25;
/** Ends a run in which a request gets no reply, or the replicas never stop sending. */
const maxEvents = 300;

/** Returns the calls in the order of their start. Throws the error of a handler. */
export function playStory(stage: Consistency, store: Store, { linkMs, threads }: Story): Call[] {
  const replica = nodes[store](stage) as unknown as Protocol<Shape>;
  const sim = simulate({ seed: 1, nodes: { n1: replica, n2: replica }, network: 'by hand', timers: 'by clock' });
  const calls: Call[] = [];
  const open = new Map<number, { call: Call; rest: Request[] }>();
  const seen: Record<Address, VectorClock> = {};

  const sendFirst = ([request, ...rest]: readonly Request[]): void => {
    if (!request) return;
    const { client, kind, key } = request;
    // The sequential store requires that a client stays at one replica.
    const first = store === 'sequential' ? calls.find((each) => each.client === client) : undefined;
    const call = { ...request, node: (first ?? request).node, from: sim.now };
    const id = calls.push(call);
    const message = { kind, id, key, ...(kind === 'Put' && { value: key }), after: seen[client] ?? {} };
    open.set(id, { call, rest });
    sim.inject(client, call.node, message);
  };

  const receive = (client: Address, reply: SessionReply | Refused): void => {
    const { call, rest = [] } = open.get(reply.id) ?? {};
    if (call?.client !== client) return;
    open.delete(reply.id);
    // A client behind a cut link cannot reach the primary either.
    const canRetry = call.node !== 'n1' && Number.isFinite(linkMs);
    if (reply.kind === 'Reply') {
      seen[client] = reply.after;
      sendFirst(rest);
    } else if (canRetry) sendFirst([{ ...call, node: 'n1' }, ...rest]);
    Object.assign(call, { to: sim.now, reply });
  };

  const delayOf = (from: Address, to: Address): number => {
    if (from === to) return 0;
    return sim.nodes.includes(from) && sim.nodes.includes(to) ? linkMs : clientDelayMs;
  };

  for (const thread of threads) sendFirst(thread);
  for (let events = 0; events < maxEvents && open.size > 0; events++) {
    const packet = sim.packets.find(({ from, to, sentAt }) => sentAt + delayOf(from, to) <= sim.now);
    if (!packet) sim.run({ until: sim.now + tickMs });
    else if (sim.nodes.includes(packet.to)) sim.deliver(packet);
    else {
      sim.drop(packet);
      receive(packet.to, packet.message as SessionReply | Refused);
    }
    if (sim.failure) throw sim.failure.error;
  }
  return calls;
}

/** Returns the results of the answered reads, such as `Anna:null Bob:X`. */
export const formatReads = (calls: readonly Call[]): string =>
  byClient(calls)
    .flatMap(({ client, kind, reply }) => (kind === 'Get' && reply?.kind === 'Reply' ? `${client}:${reply.value}` : []))
    .join(' ');

export const byClient = (calls: readonly Call[]): Call[] => calls.toSorted((a, b) => a.client.localeCompare(b.client));
