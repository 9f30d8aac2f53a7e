/**
 * Has the extensions of Ongaro's dissertation: Pre-Vote (§9.6), a leader that steps down without a majority (§6.2), a no-op, and reads
 * that bypass the log (§6.4). The leader sends up to 24 entries without waiting for replies, and goes back a whole term after a refusal.
 * When it steps down, it replies `NotLeader` to writes that may still be committed.
 */
import type { Address, Protocol, World } from '@weekend/protocol';
import type { Reply, Request, View } from '../own-raft.ts';

type Write = Extract<Request, { value: string }>;
type Entry = { term: number; write: Write | null };
type Disk = { term: number; vote: Address | null; log: Entry[] };
type Progress = { address: Address; sent: number; match: number; round: number; isActive: boolean };

type PeerMessage = { term: number } & (
  | { kind: 'PreVote'; length: number; lastTerm: number }
  | { kind: 'Vote'; length: number; lastTerm: number }
  | { kind: 'PreVoteGranted' }
  | { kind: 'VoteGranted' }
  | { kind: 'Term' }
  | { kind: 'Append'; prev: number; prevTerm: number; entries: Entry[]; commit: number; round: number }
  | { kind: 'Ack'; round: number; isMatch: boolean; index: number }
);

interface Node extends Disk {
  me: Address;
  peers: Address[];
  role: 'follower' | 'PreVote' | 'Vote' | 'leader';
  leader: Address | null;
  heardAt: number;
  votes: Address[];
  commit: number;
  store: Record<string, string>;
  seqs: Record<number, number>;
  writes: { to: Address; seq: number; index: number }[];
  reads: { to: Address; seq: number; key: string; round: number }[];
  round: number;
  progress: Progress[];
}

type Types = { State: Node; Message: Request | Reply | PeerMessage; Timer: 'timeout' | 'beat'; Durable: Disk };
type Of<Kind> = Extract<PeerMessage, { kind: Kind }>;

const minTimeout = 500;
const maxEntries = 24;

export const ownRaft: Protocol<Types> & { inspect(node: Node): View } = {
  start(me, peers, { term = 0, vote = null, log = [] }, world) {
    resetTimeout(world);
    const election = { role: 'follower' as const, leader: null, heardAt: 0, votes: [] };
    const leadership = { writes: [], reads: [], round: 0, progress: [] };
    return { me, peers: [...peers], term, vote, log, commit: 0, store: {}, seqs: {}, ...election, ...leadership };
  },

  onTimer(node, timer, world) {
    if (timer === 'beat') {
      if (node.role === 'leader') broadcast(node, world);
      return;
    }
    resetTimeout(world);
    if (node.role !== 'leader') campaign(node, 'PreVote', node.term + 1, world);
    else if (!hasQuorum(node, ({ isActive }) => isActive)) stepDown(node, world);
    for (const peer of node.progress) peer.isActive = false;
  },

  onMessage(node, from, message, world) {
    if (message.kind === 'Request') serve(node, from, message, world);
    // The term of these two messages has not begun yet.
    else if (message.kind === 'PreVote') onPreVote(node, from, message, world);
    else if (message.kind === 'PreVoteGranted') onPreVoteGranted(node, from, message.term, world);
    else if ('term' in message && checkTerm(node, from, message, world)) onCurrentMessage(node, from, message, world);
  },

  inspect({ term, role, log, commit }) {
    const writesOf = (entries: Entry[]): Write[] => entries.flatMap(({ write }) => write ?? []);
    return { term, isLeader: role === 'leader', log: writesOf(log), committed: writesOf(log.slice(0, commit)) };
  },
};

const resetTimeout = (world: World<Types>): void => world.setTimer('timeout', minTimeout, 2 * minTimeout);
const termAt = (node: Node, index: number): number => node.log[index - 1]?.term ?? 0;

const isUpToDate = (node: Node, { length, lastTerm }: Of<'PreVote' | 'Vote'>): boolean =>
  (lastTerm - termAt(node, node.log.length) || length - node.log.length) >= 0;

const hasQuorum = (node: Node, agrees: (peer: Progress) => boolean): boolean =>
  2 * node.progress.filter(agrees).length >= node.peers.length;

/** Returns whether the message belongs to the node's term, after the node has adopted a newer one. */
function checkTerm(node: Node, from: Address, { kind, term }: PeerMessage, world: World<Types>): boolean {
  if (term > node.term) {
    stepDown(node, world);
    setTerm(node, term, null, world);
  }
  if (term < node.term && kind !== 'Term') world.send(from, { kind: 'Term', term: node.term });
  return term === node.term;
}

function onCurrentMessage(node: Node, from: Address, message: PeerMessage, world: World<Types>): void {
  if (message.kind === 'Append') onAppend(node, from, message, world);
  if (message.kind === 'Ack' && node.role === 'leader') onAck(node, from, message, world);
  if (message.kind === 'VoteGranted' && node.role === 'Vote' && addVote(node, from)) becomeLeader(node, world);
  if (message.kind === 'Vote' && isUpToDate(node, message) && (node.vote ?? from) === from) {
    setTerm(node, node.term, from, world);
    resetTimeout(world);
    world.send(from, { kind: 'VoteGranted', term: node.term });
  }
}

function setTerm(node: Node, term: number, vote: Address | null, world: World<Types>): void {
  Object.assign(node, { term, vote });
  world.save({ term, vote });
}

function campaign(node: Node, kind: 'PreVote' | 'Vote', term: number, world: World<Types>): void {
  Object.assign(node, { role: kind, votes: [], leader: null });
  const { length } = node.log;
  for (const peer of node.peers) world.send(peer, { kind, term, length, lastTerm: termAt(node, length) });
}

/** Returns whether the candidate now has a majority. */
function addVote(node: Node, from: Address): boolean {
  if (!node.votes.includes(from)) node.votes.push(from);
  return 2 * node.votes.length >= node.peers.length;
}

function onPreVote(node: Node, from: Address, message: Of<'PreVote'>, world: World<Types>): void {
  const hasLeader = node.role === 'leader' || (node.leader !== null && world.now - node.heardAt < minTimeout);
  const isGranted = message.term > node.term && isUpToDate(node, message) && !hasLeader;
  world.send(from, isGranted ? { kind: 'PreVoteGranted', term: message.term } : { kind: 'Term', term: node.term });
}

function onPreVoteGranted(node: Node, from: Address, term: number, world: World<Types>): void {
  if (node.role !== 'PreVote' || term !== node.term + 1 || !addVote(node, from)) return;
  setTerm(node, term, node.me, world);
  resetTimeout(world);
  campaign(node, 'Vote', term, world);
}

function becomeLeader(node: Node, world: World<Types>): void {
  node.role = 'leader';
  node.progress = node.peers.map((address) => ({ address, sent: node.log.length, match: 0, round: 0, isActive: true }));
  append(node, null, world);
}

function stepDown(node: Node, world: World<Types>): void {
  for (const { to, seq } of [...node.writes, ...node.reads]) world.send(to, { kind: 'NotLeader', seq });
  Object.assign(node, { role: 'follower', leader: null, writes: [], reads: [], progress: [] });
}

function serve(node: Node, to: Address, request: Request, world: World<Types>): void {
  const { seq, key } = request;
  if (node.role !== 'leader') world.send(to, { kind: 'NotLeader', seq, ...(node.leader && { hint: node.leader }) });
  else if (request.op === 'get') {
    node.reads.push({ to, seq, key, round: ++node.round });
    broadcast(node, world);
  } else {
    node.writes.push({ to, seq, index: node.log.length + 1 });
    append(node, request, world);
  }
}

function append(node: Node, write: Write | null, world: World<Types>): void {
  const entry = { term: node.term, write };
  world.save({ log: { from: node.log.length, items: [entry] } });
  node.log.push(entry);
  broadcast(node, world);
}

function broadcast(node: Node, world: World<Types>): void {
  for (const peer of node.progress) replicate(node, peer, world);
  world.setTimer('beat', 100);
}

function replicate(node: Node, peer: Progress, world: World<Types>): void {
  const { term, commit, round } = node;
  const prev = peer.sent;
  const entries = node.log.slice(prev, prev + maxEntries);
  world.send(peer.address, { kind: 'Append', term, prev, prevTerm: termAt(node, prev), entries, commit, round });
  peer.sent = prev + entries.length;
}

function onAppend(node: Node, from: Address, message: Of<'Append'>, world: World<Types>): void {
  const { term, prev, entries, round } = message;
  Object.assign(node, { role: 'follower', leader: from, heardAt: world.now });
  resetTimeout(world);
  if (termAt(node, prev) !== message.prevTerm) {
    const beforeTerm = node.log.findIndex((entry) => entry.term === termAt(node, prev));
    const index = prev > node.log.length ? node.log.length : beforeTerm;
    world.send(from, { kind: 'Ack', term, round, isMatch: false, index });
    return;
  }

  const known = entries.findIndex((entry, i) => termAt(node, prev + i + 1) !== entry.term);
  if (known >= 0) {
    node.log.splice(prev + known, Infinity, ...entries.slice(known));
    world.save({ log: { from: prev + known, items: entries.slice(known) } });
  }
  const index = prev + entries.length;
  commitUpTo(node, Math.min(message.commit, index), world);
  world.send(from, { kind: 'Ack', term, round, isMatch: true, index });
}

function onAck(node: Node, from: Address, { round, isMatch, index }: Of<'Ack'>, world: World<Types>): void {
  const peer = node.progress.find(({ address }) => address === from);
  if (!peer) return;
  peer.isActive = true;
  peer.round = Math.max(peer.round, round);
  if (isMatch && index > peer.match) {
    peer.match = index;
    peer.sent = Math.max(peer.sent, index);
    if (peer.sent < node.log.length) replicate(node, peer, world);
  } else if (!isMatch && index < peer.sent && peer.match < peer.sent) {
    peer.sent = Math.max(index, peer.match);
    replicate(node, peer, world);
  }

  for (let n = node.log.length; n > node.commit && termAt(node, n) === node.term; n--)
    if (hasQuorum(node, ({ match }) => match >= n)) commitUpTo(node, n, world);
  if (termAt(node, node.commit) === node.term) answerReads(node, world);
}

/** Answers each read for which a majority has confirmed this leader after the read arrived. */
function answerReads(node: Node, world: World<Types>): void {
  const confirmed = node.reads.filter((read) => hasQuorum(node, ({ round }) => round >= read.round));
  for (const { to, seq, key } of confirmed) world.send(to, { kind: 'Value', seq, value: read(node, key) });
  node.reads = node.reads.slice(confirmed.length);
}

const read = ({ store }: Node, key: string): string | null => store[`/${key}`] ?? null;

export function commitUpTo(node: Node, index: number, world: World<Types>): void {
  while (node.commit < index) {
    const write = node.log[node.commit++]?.write;
    if (write && write.seq > (node.seqs[write.client] ?? 0)) {
      node.seqs[write.client] = write.seq;
      node.store[`/${write.key}`] = (write.op === 'append' ? (read(node, write.key) ?? '') : '') + write.value;
    }
    const waiting = node.writes[0]?.index === node.commit && node.writes.shift();
    if (waiting) world.send(waiting.to, { kind: 'Done', seq: waiting.seq });
  }
}
