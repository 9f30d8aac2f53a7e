/**
 * Simulates a follower with an empty log. The leader runs the student's stage and must send its snapshot to this
 * follower.
 */
import type { Address } from '@weekend/protocol';
import type { Message } from '@weekend/raft';
import { ofKind } from '../raft/messages.ts';
import { check, failure } from './check.ts';
import { checkFields, type Node } from './check-node.ts';
import { commit, commitUntilSnapshot, finishSnapshot, makeLeader } from './test-nodes.ts';

/** What happens to a message before the follower receives it. `null`: it is delivered normally. */
export type Delivery = 'lost' | 'twice' | 'restart' | null;

/**
 * Lets n1 compact its log, become leader, and send its snapshot to n2. `deliveries`: what happens to each message with
 * a part of the snapshot. `more`: the number of entries that n1 applies after its snapshot.
 */
export function catchesUp(node: Node, deliveries: readonly Delivery[] = [], more = 0): void {
  const { lastIndex } = commitUntilSnapshot(node);
  finishSnapshot(node);
  commit(node, lastIndex + more);
  makeLeader(node);
  sendsSnapshotTo('n2', node, deliveries);
}

interface TransferOptions {
  /** A second follower with an empty log, which restarts before each part. */
  unstable?: Address;
  /** A second follower that needs the snapshot, but does not reply. */
  stopped?: Address;
  /** The part that makes the student's follower drop its stored parts, if it arrives in place of a lost part. */
  dropsAt?: number;
}

/** Lets the leader send its snapshot to a follower with an empty log, and then the entries after the snapshot. */
export function sendsSnapshotTo(
  peer: Address,
  node: Node,
  deliveries: readonly Delivery[] = [],
  { unstable, stopped, dropsAt }: TransferOptions = {},
): void {
  const { lastIndex = 0, chunks: { length: count } = [] } = node.disk.snapshot ?? {};
  const rounds = 40 + 8 * (count + deliveries.length);
  const follower: Follower = { me: peer, received: 0, deliveries: [...deliveries], dropsAt };
  const followers = [follower];
  if (unstable) followers.push({ me: unstable, received: 0, deliveries: Array(rounds).fill('restart') });
  let { lastEvent, sent } = node;
  for (let round = 0; round < rounds && follower.received < count; round++) {
    node.fires('heartbeat');
    ({ lastEvent, sent } = node);
    checkOnePart(node, peer, unstable ?? stopped);
    for (const { to, message } of sent) {
      const receiver = followers.find(({ me }) => me === to);
      if (receiver) deliver(node, receiver, message);
    }
  }
  const { received, fault = null } = follower;
  const part = ofKind('InstallSnapshot', sent).find(({ to }) => to === peer)?.message.chunk ?? null;
  if (received !== count)
    throw failure('part-not-sent', { node: node.me, peer, lastIndex, received, sent: part, fault }).at(lastEvent);
  const { currentTerm: term } = node.state;
  node.hears(peer, { kind: 'AppendEntriesReply', term, success: true, matchIndex: lastIndex });
  node.fires('heartbeat');
  const next = node.sent.find(({ to }) => to === peer)?.message;
  const continues = next?.kind === 'AppendEntries' && next.prevLogIndex === lastIndex && next.entries.length > 0;
  check(continues, 'does-not-continue', { node: node.me, lastIndex, sent: next?.kind ?? null });
}

interface Follower {
  me: Address;
  /** The number of parts that the follower has. */
  received: number;
  deliveries: Delivery[];
  hasBegun?: true;
  dropsAt?: number | undefined;
  /** The number of the previous part, if that part was lost. */
  lost?: number | null;
  /** The last delivery that was not normal. */
  fault?: Delivery;
}

function deliver(leader: Node, follower: Follower, message: Message): void {
  const [{ me: node, state, disk }, { me: peer }] = [leader, follower];
  const { currentTerm: term } = state;
  const reply = (answer: Message): void => {
    leader.hears(peer, answer);
    checkOnePart(leader, peer);
  };
  // Accepts only entries that start at index 0, because the follower's log is empty.
  if (message.kind === 'AppendEntries')
    reply({ kind: 'AppendEntriesReply', term, success: message.prevLogIndex === 0, matchIndex: 0 });
  if (message.kind !== 'InstallSnapshot' || !disk.snapshot) return;
  const { chunk } = message;
  const { chunks, ...snapshot } = disk.snapshot;
  check(follower.hasBegun || chunk === 0, 'wrong-first-part', { node, peer, chunk });
  follower.hasBegun = true;
  check(Object(message.snapshot).chunks === undefined, 'header-with-parts', { node });
  checkFields(node, message, {
    term,
    leaderId: node,
    snapshot,
    chunkCount: chunks.length,
    data: chunks[chunk] ?? null,
  });
  const { received, lost, dropsAt } = follower;
  check(lost !== received || chunk !== dropsAt, 'transfer-restarts', { node, peer, lost: received, chunk });
  const delivery = follower.deliveries.shift();
  if (delivery) follower.fault = delivery;
  follower.lost = delivery === 'lost' ? chunk : null;
  if (delivery === 'lost') return;
  if (delivery === 'restart') follower.received = 0;
  if (chunk === follower.received) follower.received += 1;
  if (follower.received === chunks.length) return;
  for (let copies = delivery === 'twice' ? 2 : 1; copies > 0; copies--)
    reply({ kind: 'InstallSnapshotReply', term, lastIndex: snapshot.lastIndex, nextChunk: follower.received });
}

/** Checks that the leader has sent at most one part, and only to `peer`. Parts for `other` do not count. */
function checkOnePart({ me: node, sent }: Node, peer: Address, other?: Address): void {
  const receivers = sent.flatMap(({ to, message }) => (message.kind === 'InstallSnapshot' && to !== other ? to : []));
  check(receivers.length === 0 || receivers.join() === peer, 'needless-parts', { node, peer, receivers });
}
