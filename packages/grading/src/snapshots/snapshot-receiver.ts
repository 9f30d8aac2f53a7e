/**
 * Simulates a follower with an empty log. The leader runs the student's stage and must send its snapshot to this
 * follower.
 */
import { type Address, findDifference } from '@weekend/protocol';
import type { InstallSnapshot, Message } from '@weekend/raft';
import { check } from './check.ts';
import { commit, commitUntilSnapshot, finishSnapshot, makeLeader, type Node } from './test-nodes.ts';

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

/**
 * Lets the leader send its snapshot to a follower with an empty log, and then the entries after the snapshot.
 * `unstable`: a second follower with an empty log, which restarts before each part.
 */
export function sendsSnapshotTo(
  peer: Address,
  node: Node,
  deliveries: readonly Delivery[] = [],
  unstable?: Address,
): void {
  const follower = new SnapshotReceiver(peer, node, deliveries);
  const { count, lastIndex } = follower;
  const rounds = 40 + 8 * (count + deliveries.length);
  const other = unstable && new SnapshotReceiver(unstable, node, Array(rounds).fill('restart'));
  for (let round = 0; round < rounds && follower.received < count; round++) {
    node.fires('heartbeat');
    checkOnePart(node, peer, unstable);
    for (const { to, message } of node.sent)
      if (to === peer) follower.hear(message);
      else if (other && to === unstable) other.hear(message);
  }
  const { received } = follower;
  check(received === count, 'parts-missing', { node: node.me, peer, lastIndex, received, count, rounds });
  const { currentTerm: term } = node.state;
  node.hears(peer, { kind: 'AppendEntriesReply', term, success: true, matchIndex: lastIndex });
  node.fires('heartbeat');
  const next = node.sent.find(({ to }) => to === peer)?.message;
  const continues = next?.kind === 'AppendEntries' && next.prevLogIndex === lastIndex && next.entries.length > 0;
  check(continues, 'does-not-continue', { node: node.me, lastIndex, sent: next?.kind ?? null });
}

class SnapshotReceiver {
  received = 0;
  #hasBegun = false;
  readonly lastIndex: number;
  readonly count: number;
  readonly #me: Address;
  readonly #leader: Node;
  readonly #deliveries: Delivery[];

  constructor(me: Address, leader: Node, deliveries: readonly Delivery[]) {
    const { lastIndex = 0, chunks = [] } = leader.disk.snapshot ?? {};
    this.lastIndex = lastIndex;
    this.count = chunks.length;
    this.#me = me;
    this.#leader = leader;
    this.#deliveries = [...deliveries];
  }

  hear(message: Message): void {
    const { currentTerm: term } = this.#leader.state;
    // Accepts only entries that start at index 0, because the follower's log is empty.
    if (message.kind === 'AppendEntries')
      this.#reply({ kind: 'AppendEntriesReply', term, success: message.prevLogIndex === 0, matchIndex: 0 });
    if (message.kind !== 'InstallSnapshot') return;
    check(this.#hasBegun || message.chunk === 0, 'wrong-first-part', {
      node: this.#leader.me,
      peer: this.#me,
      chunk: message.chunk,
    });
    this.#hasBegun = true;
    checkPart(this.#leader, message);
    const delivery = this.#deliveries.shift() ?? null;
    if (delivery === 'lost') return;
    if (delivery === 'restart') this.received = 0;
    if (message.chunk === this.received) this.received += 1;
    const { lastIndex, received: nextChunk } = this;
    if (nextChunk === this.count) return;
    this.#reply({ kind: 'InstallSnapshotReply', term, lastIndex, nextChunk });
    if (delivery === 'twice') this.#reply({ kind: 'InstallSnapshotReply', term, lastIndex, nextChunk });
  }

  #reply(message: Message): void {
    this.#leader.hears(this.#me, message);
    checkOnePart(this.#leader, this.#me);
  }
}

/** Checks that the leader has sent at most one part, and only to `peer`. Parts for `other` do not count. */
function checkOnePart({ me: node, sent }: Node, peer: Address, other?: Address): void {
  const receivers = sent.flatMap(({ to, message }) => (message.kind === 'InstallSnapshot' && to !== other ? to : []));
  check(receivers.length === 0 || receivers.join() === peer, 'needless-parts', { node, peer, receivers });
}

/** Checks the fields of an InstallSnapshot message (Figure 13). */
function checkPart({ me: node, state, disk }: Node, message: InstallSnapshot): void {
  const { chunks = [], ...header } = disk.snapshot ?? {};
  const expected = {
    term: state.currentTerm,
    leaderId: node,
    snapshot: header,
    chunkCount: chunks.length,
    data: chunks[message.chunk] ?? null,
  };
  for (const field of ['term', 'leaderId', 'snapshot', 'chunkCount', 'data'] as const)
    check(!findDifference(message[field], expected[field], field), 'wrong-message-field', {
      ...{ node, field, part: (message.chunk ?? 0) + 1 },
    });
}
