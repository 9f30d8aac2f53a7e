/** 99 · Own Raft. */
import type { Address, Protocol, World } from '@weekend/protocol';

/** What a client sends. `seq` counts the requests of one `client`. */
export type Request = { kind: 'Request'; client: number; seq: number; key: string } & (
  | { op: 'get' }
  | { op: 'put' | 'append'; value: string }
);

/** What a client gets. Send it to the address from which the request came. */
export type Reply =
  | { kind: 'Value'; seq: number; value: string | null }
  | { kind: 'Done'; seq: number }
  | { kind: 'NotLeader'; seq: number; hint?: Address };

/** All that the tests know about your state. Leave out entries of your own, such as no-ops. */
export interface View {
  term: number;
  isLeader: boolean;
  /** The requests in the log, in order. */
  log: readonly Request[];
  /** The beginning of `log` that this node knows to be committed. */
  committed: readonly Request[];
}

export type Functions = Protocol<Types> & { inspect(state: Types['State']): View };

type Entry = { term: number; request: Request };

type PeerMessage =
  | { kind: 'RequestVote'; term: number; lastIndex: number; lastTerm: number }
  | { kind: 'Vote'; term: number; granted: boolean }
  | { kind: 'Append'; term: number; prevIndex: number; prevTerm: number; entries: Entry[]; commit: number }
  | { kind: 'Appended'; term: number; ok: boolean; index: number };

interface State extends Saved {
  me: Address;
  peers: Address[];
  role: 'follower' | 'candidate' | 'leader';
  leader: Address | null;
  votes: Address[];
  next: Record<Address, number>;
  match: Record<Address, number>;
  commit: number;
  data: Record<string, string>;
  lastSeq: Record<number, number>;
  /** By index. */
  waiting: Record<number, { from: Address; client: number; seq: number }>;
}

type Saved = { term: number; votedFor: Address | null; log: Entry[] };
type Types = { State: State; Message: Request | Reply | PeerMessage; Timer: 'election' | 'heartbeat'; Durable: Saved };
type Of<Kind> = Extract<PeerMessage, { kind: Kind }>;
type Io = World<Types>;

export const ownRaft: Functions = {
  /** Runs when the node starts or restarts, and returns its state. */
  // step 1
  start(me, peers, saved, world) {
    // stub: return your state, and start a timer
    resetElectionTimer(world);
    const { term = 0, votedFor = null, log = [] } = saved;
    const election = { role: 'follower' as const, leader: null, votes: [] };
    const store = { commit: 0, data: {}, lastSeq: {}, waiting: {} };
    return { me, peers: [...peers], term, votedFor, log, ...election, next: {}, match: {}, ...store };
  },

  /** Runs when a message of a client or a peer arrives. */
  // step 1
  onMessage(state, from, message, world) {
    // stub: handle a request, or one of your own messages
    if (message.kind === 'Request') return onRequest(state, from, message, world);
    if (!('term' in message)) return;
    if (message.term > state.term) enterTerm(state, message.term, null, world);
    if (message.kind === 'RequestVote') onRequestVote(state, from, message, world);
    else if (message.kind === 'Vote') onVote(state, from, message, world);
    else if (message.kind === 'Append') onAppend(state, from, message, world);
    else onAppended(state, from, message, world);
  },

  /** Runs when one of your timers fires. */
  // step 1
  onTimer(state, timer, world) {
    // stub: handle your timers
    if (timer === 'heartbeat') return sendHeartbeats(state, world);
    resetElectionTimer(world);
    if (state.role === 'leader') return;
    enterTerm(state, state.term + 1, state.me, world);
    state.role = 'candidate';
    state.votes = [state.me];
    const last = { lastIndex: state.log.length, lastTerm: termAt(state, state.log.length) };
    for (const peer of state.peers) world.send(peer, { kind: 'RequestVote', term: state.term, ...last });
  },

  /** Tells the tests what this node believes. It must not change the state. */
  // step 1
  inspect(state) {
    // stub: describe your state
    const log = state.log.map(({ request }) => request);
    return { term: state.term, isLeader: state.role === 'leader', log, committed: log.slice(0, state.commit) };
  },
};

const termAt = (state: State, index: number): number => state.log[index - 1]?.term ?? 0;
const isMajority = (state: State, count: number): boolean => 2 * count > state.peers.length + 1;
const resetElectionTimer = (world: Io): void => world.setTimer('election', 150, 300);

function enterTerm(state: State, term: number, votedFor: Address | null, world: Io): void {
  Object.assign(state, { term, votedFor, role: 'follower', leader: null });
  world.save({ term, votedFor });
}

function onRequestVote(state: State, from: Address, message: Of<'RequestVote'>, world: Io): void {
  const { lastIndex, lastTerm } = message;
  const myTerm = termAt(state, state.log.length);
  const isUpToDate = lastTerm > myTerm || (lastTerm === myTerm && lastIndex >= state.log.length);
  const isFree = state.votedFor === null || state.votedFor === from;
  const granted = message.term === state.term && isFree && isUpToDate;
  if (granted) {
    state.votedFor = from;
    world.save({ votedFor: from });
    resetElectionTimer(world);
  }
  world.send(from, { kind: 'Vote', term: state.term, granted });
}

function onVote(state: State, from: Address, message: Of<'Vote'>, world: Io): void {
  if (state.role !== 'candidate' || message.term !== state.term || !message.granted) return;
  if (!state.votes.includes(from)) state.votes.push(from);
  if (!isMajority(state, state.votes.length)) return;
  state.role = 'leader';
  for (const peer of state.peers) {
    state.next[peer] = state.log.length + 1;
    state.match[peer] = 0;
  }
  sendHeartbeats(state, world);
}

function sendHeartbeats(state: State, world: Io): undefined {
  if (state.role !== 'leader') return;
  for (const peer of state.peers) sendEntries(state, peer, world);
  world.setTimer('heartbeat', 50);
}

function sendEntries(state: State, peer: Address, world: Io): void {
  const prevIndex = (state.next[peer] ?? 1) - 1;
  const entries = state.log.slice(prevIndex, prevIndex + 4);
  const { term, commit } = state;
  world.send(peer, { kind: 'Append', term, prevIndex, prevTerm: termAt(state, prevIndex), entries, commit });
}

function onRequest(state: State, from: Address, request: Request, world: Io): undefined {
  const { client, seq } = request;
  if (state.role !== 'leader') {
    world.send(from, { kind: 'NotLeader', seq, ...(state.leader && { hint: state.leader }) });
    return;
  }
  writeLog(state, state.log.length, [{ term: state.term, request }], world);
  if (request.op === 'get') state.waiting[state.log.length] = { from, client, seq };
  else world.send(from, { kind: 'Done', seq });
  sendHeartbeats(state, world);
}

function writeLog(state: State, from: number, items: Entry[], world: Io): void {
  state.log = [...state.log.slice(0, from), ...items];
  world.save({ log: { from, items } });
}

function onAppend(state: State, from: Address, message: Of<'Append'>, world: Io): void {
  const { prevIndex, prevTerm, entries } = message;
  const reply = (ok: boolean, index: number) => world.send(from, { kind: 'Appended', term: state.term, ok, index });
  if (message.term < state.term) return reply(false, state.commit);
  state.role = 'follower';
  state.leader = from;
  resetElectionTimer(world);
  if (prevIndex > state.log.length || termAt(state, prevIndex) !== prevTerm) return reply(false, state.commit);
  const firstNew = entries.findIndex(({ term }, i) => termAt(state, prevIndex + i + 1) !== term);
  if (firstNew >= 0) writeLog(state, prevIndex + firstNew, entries.slice(firstNew), world);
  const matched = prevIndex + entries.length;
  commitUpTo(state, Math.min(message.commit, matched), world);
  reply(true, matched);
}

function onAppended(state: State, from: Address, { term, ok, index }: Of<'Appended'>, world: Io): void {
  if (state.role !== 'leader' || term !== state.term) return;
  const before = state.next[from];
  if (ok) state.match[from] = Math.max(state.match[from] ?? 0, index);
  const next = ok ? (state.match[from] ?? 0) + 1 : Math.max(state.match[from] ?? 0, index) + 1;
  state.next[from] = Math.min(next, state.log.length + 1);
  if (next !== before && next <= state.log.length) sendEntries(state, from, world);
  for (let n = state.log.length; n > state.commit; n--) {
    const copies = 1 + state.peers.filter((peer) => (state.match[peer] ?? 0) >= n).length;
    if (isMajority(state, copies) && termAt(state, n) === state.term) commitUpTo(state, n, world);
  }
}

function commitUpTo(state: State, index: number, world: Io): void {
  for (const { request } of state.log.slice(state.commit, index)) {
    const { client, seq, key } = request;
    const value = state.data[key] ?? null;
    if (request.op !== 'get' && seq > (state.lastSeq[client] ?? 0)) {
      state.data[key] = request.op === 'put' ? request.value : (value ?? '') + request.value;
      state.lastSeq[client] = seq;
    }
    const waiter = state.waiting[++state.commit];
    delete state.waiting[state.commit];
    if (!waiter || waiter.client !== client || waiter.seq !== seq) continue;
    world.send(waiter.from, request.op === 'get' ? { kind: 'Value', seq: waiter.seq, value } : { kind: 'Done', seq: waiter.seq });
  }
}
