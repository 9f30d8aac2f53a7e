/**
 * Is as slow as the task allows: election timeouts of 850 to 1,000 ms, and two entries with each heartbeat, every 100 ms. So it fails
 * the further step. A follower forwards a request, and replies itself when it has committed the entry. No node sends `NotLeader`.
 * There is no stored state machine: a read replays the log. Gets are in the log, but not in the `View`.
 */
import type { Address, Protocol, World } from '@weekend/protocol';
import type { Reply, Request, View } from '../own-raft.ts';

type Slot = [term: number, request: Request];
type Disk = { ballot: { term: number; choice: Address | null }; slots: Slot[] };

type PeerMessage =
  | { kind: 'Forward'; request: Request }
  | { kind: 'Elect'; term: number; last: [term: number, length: number] }
  | { kind: 'Elected'; term: number; choice: Address | null }
  | { kind: 'Sync'; term: number; after: [term: number, length: number]; slots: Slot[]; decided: number }
  | { kind: 'Synced'; term: number; length: number }
  | { kind: 'Rejected'; term: number; length: number };

interface Replica extends Disk {
  me: Address;
  others: Address[];
  leader: Address | null;
  supporters: Address[];
  decided: number;
  /** The length of log that each follower probably has, and the length that it has confirmed. */
  assumed: Record<Address, number>;
  confirmed: Record<Address, number>;
  /** The requests that this node has received from clients, and not answered. */
  open: { from: Address; request: Request; isSubmitted: boolean }[];
}

type Types = { State: Replica; Message: Request | Reply | PeerMessage; Timer: 'alarm'; Durable: Disk };
type Handlers = {
  [Kind in PeerMessage['kind']]: (
    replica: Replica,
    from: Address,
    message: Extract<PeerMessage, { kind: Kind }>,
    world: World<Types>,
  ) => void;
};

export const ownRaft: Protocol<Types> & { inspect(replica: Replica): View } = {
  start(me, others, { ballot = { term: 0, choice: null }, slots = [] }, world) {
    awaitLeader(world);
    const volatile = { leader: null, supporters: [], decided: 0, assumed: {}, confirmed: {}, open: [] };
    return { me, others: [...others], ballot, slots, ...volatile };
  },

  onMessage(replica, from, message, world) {
    if ('term' in message && message.term > replica.ballot.term) {
      if (isLeader(replica)) awaitLeader(world);
      enterTerm(replica, message.term, null, world);
    }
    if (message.kind === 'Request') replica.open.push({ from, request: message, isSubmitted: false });
    else if (!('seq' in message)) handlers[message.kind](replica, from, message as never, world);
    submitRequests(replica, world);
  },

  onTimer(replica, _alarm, world) {
    if (isLeader(replica)) return syncAll(replica, world);
    awaitLeader(world);
    enterTerm(replica, replica.ballot.term + 1, replica.me, world);
    const last = positionAt(replica, replica.slots.length);
    for (const other of replica.others) world.send(other, { kind: 'Elect', term: replica.ballot.term, last });
  },

  inspect(replica) {
    const writesOf = (slots: Slot[]): Request[] => slots.map(([, request]) => request).filter(({ op }) => op !== 'get');
    return {
      term: replica.ballot.term,
      isLeader: isLeader(replica),
      log: writesOf(replica.slots),
      committed: writesOf(replica.slots.slice(0, replica.decided)),
    };
  },
};

const handlers: Handlers = {
  Forward(replica, _from, { request }, world) {
    if (isLeader(replica)) propose(replica, request, world);
  },

  Elect(replica, from, { term, last }, world) {
    const { ballot, slots } = replica;
    const [ownTerm, ownLength] = positionAt(replica, slots.length);
    if (term === ballot.term && ballot.choice === null && (last[0] - ownTerm || last[1] - ownLength) >= 0) {
      ballot.choice = from;
      world.save({ ballot });
      awaitLeader(world);
    }
    world.send(from, { kind: 'Elected', ...ballot });
  },

  Elected(replica, from, { term, choice }, world) {
    if (term !== replica.ballot.term || choice !== replica.me || replica.leader !== null) return;
    // After a restart, the node may already have led this term.
    if (!replica.supporters.includes(replica.me)) return;
    replica.supporters = [...new Set([...replica.supporters, from])];
    if (2 * replica.supporters.length <= replica.others.length + 1) return;
    replica.leader = replica.me;
    replica.assumed = Object.fromEntries(replica.others.map((other) => [other, replica.slots.length]));
    replica.confirmed = {};
    syncAll(replica, world);
  },

  Sync(replica, from, message, world) {
    const { term } = replica.ballot;
    const [afterTerm, after] = message.after;
    if (message.term === term) {
      replica.leader = from;
      awaitLeader(world);
    }
    if (message.term < term || positionAt(replica, after)[0] !== afterTerm) {
      const length = replica.slots.slice(0, after).findLastIndex(([each]) => each <= afterTerm) + 1;
      world.send(from, { kind: 'Rejected', term, length: Math.max(0, Math.min(length, after - 1)) });
      return;
    }
    for (const [i, slot] of message.slots.entries())
      if (replica.slots[after + i]?.[0] !== slot[0]) writeSlot(replica, after + i, slot, world);
    const length = after + message.slots.length;
    decide(replica, Math.min(message.decided, length), world);
    world.send(from, { kind: 'Synced', term, length });
  },

  Synced(replica, from, { term, length }, world) {
    if (!isLeader(replica) || term !== replica.ballot.term || length < (replica.confirmed[from] ?? 0)) return;
    replica.confirmed[from] = length;
    replica.assumed[from] = length;
    const copies = Object.values(replica.confirmed).filter((each) => each >= length).length;
    if (2 * copies >= replica.others.length && positionAt(replica, length)[0] === term) decide(replica, length, world);
  },

  // The search for the common entry does not wait for heartbeats, and sends no entries.
  Rejected(replica, from, { term, length }, world) {
    const isNews = length < (replica.assumed[from] ?? 0) && length >= (replica.confirmed[from] ?? 0);
    if (!isLeader(replica) || term !== replica.ballot.term || !isNews) return;
    replica.assumed[from] = length;
    sync(replica, from, 0, world);
  },
};

const isLeader = ({ leader, me }: Replica): boolean => leader === me;
const isSame = (a: Request, b: Request): boolean => a.client === b.client && a.seq === b.seq;
const awaitLeader = (world: World<Types>): void => world.setTimer('alarm', 850, 1_000);
const positionAt = ({ slots }: Replica, length: number): [number, number] => [slots[length - 1]?.[0] ?? 0, length];

function enterTerm(replica: Replica, term: number, choice: Address | null, world: World<Types>): void {
  Object.assign(replica, { ballot: { term, choice }, leader: null, supporters: choice ? [choice] : [] });
  world.save({ ballot: replica.ballot });
}

/** Submits each request once, as soon as the node knows a leader. */
function submitRequests(replica: Replica, world: World<Types>): void {
  if (replica.leader === null) return;
  for (const each of replica.open.filter(({ isSubmitted }) => !isSubmitted)) {
    each.isSubmitted = true;
    if (isLeader(replica)) propose(replica, { ...each.request }, world);
    else world.send(replica.leader, { kind: 'Forward', request: each.request });
  }
}

function propose(replica: Replica, request: Request, world: World<Types>): void {
  const { ballot, slots, decided } = replica;
  const isInProgress = slots.slice(decided).some(([term, other]) => term === ballot.term && isSame(other, request));
  if (!isInProgress) writeSlot(replica, slots.length, [ballot.term, request], world);
}

function writeSlot(replica: Replica, position: number, slot: Slot, world: World<Types>): void {
  replica.slots = [...replica.slots.slice(0, position), slot];
  world.save({ slots: { from: position, items: [slot] } });
}

function syncAll(replica: Replica, world: World<Types>): undefined {
  for (const other of replica.others) sync(replica, other, 2, world);
  world.setTimer('alarm', 100);
}

function sync(replica: Replica, to: Address, count: number, world: World<Types>): void {
  const { ballot, decided } = replica;
  const length = replica.assumed[to] ?? 0;
  const slots = replica.slots.slice(length, length + count);
  world.send(to, { kind: 'Sync', term: ballot.term, after: positionAt(replica, length), slots, decided });
}

function decide(replica: Replica, length: number, world: World<Types>): void {
  for (const [, request] of replica.slots.slice(replica.decided, length)) {
    replica.decided++;
    const { seq, key } = request;
    for (const { from } of replica.open.filter((each) => isSame(each.request, request)))
      world.send(
        from,
        request.op === 'get' ? { kind: 'Value', seq, value: read(replica, key) } : { kind: 'Done', seq },
      );
    replica.open = replica.open.filter((each) => !isSame(each.request, request));
  }
}

function read({ slots, decided }: Replica, key: string): string | null {
  const seen = new Set<string>();
  let value: string | null = null;
  for (const [, request] of slots.slice(0, decided)) {
    const id = `${request.client} ${request.seq}`;
    if (request.op === 'get' || request.key !== key || seen.has(id)) continue;
    seen.add(id);
    value = request.op === 'put' ? request.value : `${value ?? ''}${request.value}`;
  }
  return value;
}
