/**
 * A client in the simulator, implemented as a protocol. It sends one request after another and repeats each one with
 * the same id until it knows the result. If a node refuses or does not reply, it tries another one. It records all
 * results.
 */

import type { Address, Millis, Protocol, Shape, World } from '@weekend/protocol';
import type { Answer, ClientOperation, Durable, Index, Message, Raft, Reply, RequestId, State } from '@weekend/raft';
import { type MissingFeatures, withoutFeatures } from '@weekend/raft';
import { cas, put } from './client-requests.ts';

/** Nodes and clients in one simulation. */
export interface KvShape extends Shape {
  State: State | Client;
  Message: Message;
  Timer: Raft['Timer'] | 'next' | 'again';
  Durable: Durable;
}

export interface Client {
  me: Address;
  /** The node to which the client sends its requests. */
  at: Address;
  /** The numbers of requests and of writes so far. */
  asked: number;
  writes: number;
  /** The request that waits for a reply. */
  waiting: Waiting | null;
  /** The writes without a session whose results are unknown. A retry could execute such a write twice. */
  abandoned: Waiting[];
  /** The results of all requests. */
  seen: ObservedRequest[];
  /** For each key, the last value and index that the client has read, for its next `cas`. */
  found: Record<string, Found>;
}

interface Found {
  value: string | null;
  index: Index;
}

interface Waiting {
  id: RequestId;
  ask: ClientOperation;
  since: Millis;
  /** Whether the last attempt got the reply `not-leader`, so that it was certainly not executed. */
  isRefused?: boolean;
}

/** A request and its result. */
export interface ObservedRequest {
  ask: ClientOperation;
  since: Millis;
  at: Millis;
  answer: Answer;
  /** For a `cas`: the last value of the key that the client had read. The `cas` names the index of this value. */
  before?: string | null;
}

export interface ClientOptions {
  nodes: readonly Address[];
  keys: readonly string[];
  /** The time after which the client sends no new requests. */
  closing: Millis;
  /** The maximum pause between two requests. */
  thinks: Millis;
  /** Whether the first writes have no session. The network must not duplicate them. */
  startsWithoutSession?: boolean;
  /** The features that the nodes leave out. */
  avoided?: MissingFeatures;
}

/** The time without a reply after which a client repeats its request at another node. */
const patience = { min: 60, max: 120 };

/** After this number of unknown results, a client uses its session, because each one makes the history slower to check. */
const maxAbandoned = 2;

/** The kinds of requests to choose from. A kind that appears twice is twice as likely. */
const likes = ['put', 'put', 'put', 'consistent', 'consistent', 'default', 'stale', 'cas', 'cas', 'delete'] as const;

export const simulatedClient = (clientOptions: ClientOptions): Protocol<KvShape> => ({
  start(me, _peers, _saved, world): Client {
    world.setTimer('next', 0, clientOptions.thinks);
    return {
      me,
      at: world.choose(clientOptions.nodes),
      asked: 0,
      writes: 0,
      waiting: null,
      abandoned: [],
      seen: [],
      found: {},
    };
  },

  onMessage(state, _from, message, world) {
    if (message.kind === 'Reply') hear(state as Client, message, clientOptions, world);
    return undefined;
  },

  onTimer(state, timer, world) {
    const me = state as Client;
    if (timer === 'next' && world.now < clientOptions.closing) begin(me, clientOptions, world);
    if (timer === 'again' && me.waiting) retry(me, me.waiting, clientOptions, world);
    return undefined;
  },
});

function begin(me: Client, { keys, avoided, startsWithoutSession }: ClientOptions, world: World<KvShape>): void {
  const chosen = think(me, world.choose(keys), world);
  const ask = avoided ? withoutFeatures(chosen, avoided) : chosen;
  const hasSession = ask.kind !== 'get' && !(startsWithoutSession && me.abandoned.length < maxAbandoned);
  me.asked += 1;
  if (hasSession) me.writes += 1;
  me.waiting = {
    id: hasSession ? { session: me.me, seq: me.writes } : { session: null, seq: me.asked },
    ask,
    since: world.now,
  };
  send(me, me.waiting, world);
}

function think(me: Client, key: string, world: World<KvShape>): ClientOperation {
  const like = world.choose(likes);
  const value = `${me.me}.${me.asked + 1}`;
  switch (like) {
    case 'put':
      return put(key, value);
    case 'cas':
      return cas(key, value, me.found[key]?.index ?? 0);
    case 'delete':
      return { kind: 'delete', key };
    default:
      return { kind: 'get', key, mode: like };
  }
}

/** Repeats the request at a random node, unless it is a write without a session that may have been executed. */
function retry(me: Client, waiting: Waiting, clientOptions: ClientOptions, world: World<KvShape>): void {
  const { id, ask, isRefused } = waiting;
  if (id.session === null && ask.kind !== 'get' && !isRefused) {
    me.abandoned.push({ ...waiting, ...knew(me, ask) });
    me.waiting = null;
    world.setTimer('next', 0, clientOptions.thinks);
  }
  move(me, null, clientOptions, world);
}

function send(me: Client, waiting: Waiting, world: World<KvShape>): void {
  const { id, ask } = waiting;
  waiting.isRefused = false;
  world.send(me.at, { kind: 'Request', id, ask });
  world.setTimer('again', patience.min, patience.max);
}

/**
 * Moves the client to `leader`, or to a random node if the leader is unknown, and repeats the waiting request there.
 */
function move(me: Client, leader: Address | null, { nodes }: ClientOptions, world: World<KvShape>): void {
  me.at = leader !== null && nodes.includes(leader) ? leader : world.choose(nodes);
  if (me.waiting) send(me, me.waiting, world);
}

function hear(me: Client, { id, answer }: Reply, clientOptions: ClientOptions, world: World<KvShape>): void {
  const { waiting } = me;
  if (waiting?.id.session !== id.session || waiting.id.seq !== id.seq) return;
  switch (answer.kind) {
    case 'not-leader':
      waiting.isRefused = true;
      if (answer.leader !== null) move(me, answer.leader, clientOptions, world);
      else world.setTimer('again', 10, 30);
      return;
    case 'unknown':
      // Waits before the retry, so that a cluster without a leader is not flooded with requests.
      world.setTimer('again', 10, 30);
      return;
    case 'expired':
    case 'written':
    case 'read':
      me.seen.push({ ...waiting, at: world.now, answer, ...knew(me, waiting.ask) });
      learn(me, waiting.ask, answer);
      me.waiting = null;
      world.clearTimer('again');
      world.setTimer('next', 0, clientOptions.thinks);
      return;
    default:
      answer satisfies never;
  }
}

/** Returns the value that the `cas` of a request refers to. */
export const knew = (me: Client, ask: ClientOperation): Pick<ObservedRequest, 'before'> =>
  ask.kind === 'put' && ask.cas !== undefined ? { before: me.found[ask.key]?.value ?? null } : {};

function learn(me: Client, ask: ClientOperation, answer: Answer): void {
  if (ask.kind !== 'get' || answer.kind !== 'read') return;
  const [pair] = answer.pairs;
  me.found[ask.key] = pair ? { value: pair.value, index: pair.modifyIndex } : { value: null, index: 0 };
}
