/**
 * Counts the ticks of a single timer, as etcd does. A message has at most one entry, a heartbeat has none, and the leader goes back
 * one entry at a time. The log begins with a placeholder, each save writes everything, and a repeated get returns its first result.
 */
import type { Address, Protocol, World } from '@weekend/protocol';
import type { Reply, Request, View } from '../own-raft.ts';

type Entry = { term: number; request: Request | null };
type Disk = { term: number; vote: Address | null; log: Entry[] };

type PeerMessage = { term: number } & (
  | { kind: 'Ask'; length: number; lastTerm: number }
  | { kind: 'Yes' }
  | { kind: 'Add'; prev: number; prevTerm: number; entry: Entry | null; commit: number }
  | { kind: 'Ok'; match: number; wasEmpty: boolean }
  | { kind: 'No'; prev: number }
);

interface Node extends Disk {
  me: Address;
  peers: Record<Address, { hasVoted: boolean; next: number; match: number }>;
  role: 'F' | 'C' | 'L';
  ticksLeft: number;
  commit: number;
  store: Record<string, string>;
  results: Record<number, Reply>;
  clients: Record<number, Address>;
}

type Types = { State: Node; Message: Request | Reply | PeerMessage; Timer: 'tick'; Durable: { all: Disk } };
type Of<Kind> = Extract<PeerMessage, { kind: Kind }>;

export const ownRaft: Protocol<Types> & { inspect(node: Node): View } = {
  start(me, peers, saved, world) {
    world.setTimer('tick', 20, 25);
    return {
      ...(saved.all ?? { term: 0, vote: null, log: [{ term: 0, request: null }] }),
      me,
      peers: Object.fromEntries(peers.map((peer) => [peer, { hasVoted: false, next: 1, match: 0 }])),
      role: 'F',
      ticksLeft: chooseTicks(world),
      commit: 0,
      store: {},
      results: {},
      clients: {},
    };
  },

  onTimer(node, _timer, world) {
    world.setTimer('tick', 20, 25);
    if (--node.ticksLeft > 0) return;
    if (node.role === 'L') return sendHeartbeats(node, world);

    Object.assign(node, { term: node.term + 1, vote: node.me, role: 'C', ticksLeft: chooseTicks(world) });
    persist(node, world);
    for (const [address, peer] of Object.entries(node.peers)) {
      peer.hasVoted = false;
      world.send(address, { kind: 'Ask', term: node.term, length: node.log.length, lastTerm: lastTermOf(node) });
    }
  },

  onMessage(node, from, message, world) {
    if (message.kind === 'Request') return onRequest(node, from, message, world);
    if (!('term' in message)) return;
    if (message.term > node.term) {
      if (node.role === 'L') node.ticksLeft = chooseTicks(world);
      Object.assign(node, { term: message.term, vote: null, role: 'F', clients: {} });
      persist(node, world);
    }
    if (message.term === node.term) onCurrentMessage(node, from, message, world);
    else if (message.kind === 'Add') world.send(from, { kind: 'No', term: node.term, prev: -1 });
  },

  inspect(node) {
    const log = node.log.flatMap(({ request }) => request ?? []);
    return { term: node.term, isLeader: node.role === 'L', log, committed: log.slice(0, node.commit) };
  },
};

const chooseTicks = (world: World<Types>): number => world.choose([11, 12, 13, 14, 15, 16, 17, 18, 19, 20]);
const persist = ({ term, vote, log }: Node, world: World<Types>): void => world.save({ all: { term, vote, log } });
const lastTermOf = (node: Node): number => node.log.at(-1)?.term ?? 0;

function onCurrentMessage(node: Node, from: Address, message: PeerMessage, world: World<Types>): void {
  if (message.kind === 'Ask') onAsk(node, from, message, world);
  if (message.kind === 'Add') onAdd(node, from, message, world);
  if (message.kind === 'Yes' && node.role === 'C') onYes(node, from, world);
  if ((message.kind === 'Ok' || message.kind === 'No') && node.role === 'L') onResult(node, from, message, world);
}

function onRequest(node: Node, from: Address, request: Request, world: World<Types>): undefined {
  const result = node.results[request.client];
  if (node.role !== 'L') world.send(from, { kind: 'NotLeader', seq: request.seq });
  else if (result?.seq === request.seq) world.send(from, result);
  else if (request.seq > (result?.seq ?? 0)) {
    node.clients[request.client] = from;
    node.log.push({ term: node.term, request });
    persist(node, world);
    for (const [address, { next }] of Object.entries(node.peers))
      if (next === node.log.length - 1) sendAdd(node, address, true, world);
  }
}

function onAsk(node: Node, from: Address, { length, lastTerm }: Of<'Ask'>, world: World<Types>): void {
  const isBehind = (lastTerm - lastTermOf(node) || length - node.log.length) < 0;
  if (isBehind || (node.vote ?? from) !== from) return;
  node.vote = from;
  node.ticksLeft = chooseTicks(world);
  persist(node, world);
  world.send(from, { kind: 'Yes', term: node.term });
}

function onYes(node: Node, from: Address, world: World<Types>): void {
  node.peers[from] = { hasVoted: true, next: 1, match: 0 };
  const peers = Object.values(node.peers);
  if (2 * peers.filter(({ hasVoted }) => hasVoted).length < peers.length) return;
  node.role = 'L';
  for (const peer of peers) Object.assign(peer, { next: node.log.length, match: 0 });
  sendHeartbeats(node, world);
}

function sendHeartbeats(node: Node, world: World<Types>): undefined {
  node.ticksLeft = 3;
  for (const address of Object.keys(node.peers)) sendAdd(node, address, false, world);
}

function sendAdd(node: Node, to: Address, withEntry: boolean, world: World<Types>): void {
  const { term, log, commit } = node;
  const prev = (node.peers[to]?.next ?? 1) - 1;
  const entry = (withEntry && log[prev + 1]) || null;
  world.send(to, { kind: 'Add', term, prev, prevTerm: log[prev]?.term ?? 0, entry, commit });
}

function onAdd(node: Node, from: Address, { prev, prevTerm, entry, commit }: Of<'Add'>, world: World<Types>): void {
  node.role = 'F';
  node.ticksLeft = chooseTicks(world);
  if (node.log[prev]?.term !== prevTerm) {
    world.send(from, { kind: 'No', term: node.term, prev });
    return;
  }
  if (entry && node.log[prev + 1]?.term !== entry.term) {
    node.log.splice(prev + 1, Infinity, entry);
    persist(node, world);
  }
  const match = entry ? prev + 1 : prev;
  commitUpTo(node, Math.min(commit, match), world);
  world.send(from, { kind: 'Ok', term: node.term, match, wasEmpty: !entry });
}

function onResult(node: Node, from: Address, message: Of<'Ok' | 'No'>, world: World<Types>): void {
  const peer = node.peers[from];
  if (!peer) return;
  if (message.kind === 'No') {
    if (message.prev !== peer.next - 1 || message.prev <= peer.match) return;
    peer.next--;
    sendAdd(node, from, false, world);
    return;
  }

  const isNew = message.match > peer.match;
  if (isNew) Object.assign(peer, { match: message.match, next: message.match + 1 });
  if ((isNew || message.wasEmpty) && peer.next < node.log.length) sendAdd(node, from, true, world);

  const peers = Object.values(node.peers);
  const hasMajority = 2 * peers.filter(({ match }) => match >= peer.match).length >= peers.length;
  if (hasMajority && node.log[peer.match]?.term === node.term) commitUpTo(node, peer.match, world);
}

function commitUpTo(node: Node, index: number, world: World<Types>): void {
  while (node.commit < index) {
    const request = node.log[++node.commit]?.request;
    if (!request || request.seq <= (node.results[request.client]?.seq ?? 0)) continue;
    const result = execute(node.store, request);
    node.results[request.client] = result;
    const address = node.clients[request.client];
    if (address) world.send(address, result);
  }
}

function execute(store: Node['store'], request: Request): Reply {
  const { seq } = request;
  const key = JSON.stringify(request.key);
  const value = store[key] ?? null;
  if (request.op === 'get') return { kind: 'Value', seq, value };
  store[key] = (request.op === 'append' ? (value ?? '') : '') + request.value;
  return { kind: 'Done', seq };
}
