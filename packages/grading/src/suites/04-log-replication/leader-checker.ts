/**
 * Runs a leader among correct followers. Decides when its timer fires and which messages arrive, and checks everything
 * that it sends and commits against Figure 2.
 */
import { type Address, findDifference, type Millis } from '@weekend/protocol';
import {
  type AppendEntries,
  type AppendEntriesReply,
  type Entry,
  electionTimeout,
  heartbeatInterval,
  type Index,
  lastIndex,
  type Term,
  termAt,
} from '@weekend/raft';
import type { CheckFailed } from '../../check.ts';
import { ofKind } from '../raft/messages.ts';
import { check, failure } from './check.ts';
import { CorrectFollower, type FollowerBehaviour } from './correct-followers.ts';
import { areEqualEntries, describeAppend, firstDifference, formatLog, logOf } from './entries.ts';
import { answered, appliedBy, createRequest, findWronglyApplied, valueIn } from './recording-client.ts';
import { describeSent, findWrongMessage, type PendingMessage } from './sent-messages.ts';
import { isLeader, makeLeader, type Node, type TestNodes } from './test-nodes.ts';
import type { NeverSent } from './texts/leaders.en.ts';

export type LeaderRule = 'messages' | 'commit';

/**
 * Returns the maximum number of messages between two heartbeats. A leader that sends more never stops, because it answers each
 * reply with another message.
 */
const maxMessagesPerRound = ({ peers, state }: Node): number =>
  Math.min(5_000, 200 + 20 * peers.length * state.log.length);

interface Election extends FollowerBehaviour {
  /** The term before the election. */
  term?: Term;
  /** The leader's commit index before the election. */
  committed?: Index;
  /** The terms in the log of each follower. By default, they have the log that the leader had before its election. */
  logs?: readonly (readonly Term[])[];
}

interface Announcement {
  peers?: readonly Address[];
  heartbeats?: number;
  /** The followers restart first, or a write arrives before each heartbeat. */
  despite?: 'restart' | 'writes';
}

/** A `matchIndex` that was too high after `reply`, or else after the election. */
type Overcount = { event: object; matchIndex: Index; acknowledged: Index; reply: AppendEntriesReply | undefined };

/** Returns a function that elects the first of `names`, whose log has entries of `terms`, among correct followers. */
export const leaderWithRule =
  (rule: LeaderRule) =>
  (testNodes: TestNodes, names: readonly Address[], terms: readonly Term[], election: Election = {}): LeaderChecker => {
    const node = testNodes.follower(names, { term: election.term ?? 3, log: terms });
    node.state.commitIndex = election.committed ?? 0;
    makeLeader(node);
    const peers = node.peers.map((peer, i) => new CorrectFollower(peer, logOf(election.logs?.[i] ?? terms), election));
    return new LeaderChecker(node, peers, rule, election.committed);
  };

export class LeaderChecker {
  readonly node: Node;
  /** Messages that were sent but not delivered yet, the oldest first. */
  letters: PendingMessage[] = [];
  /** The event of the last reply that acknowledged a new entry. */
  lastSuccess: object | undefined;
  /** The event of the last heartbeat. */
  lastHeartbeat: object = {};
  #isReelected = false;
  readonly #peers: readonly CorrectFollower[];
  readonly #concern: LeaderRule;
  readonly #term: Term;
  /** The leader's log after its last handler call. Each entry is copied once, when it is new. */
  readonly #log: Entry[] = [];
  /** The number of applied entries that were already checked. */
  #applied = 0;
  #commitIndex: Index;
  /** The last entry that each peer has acknowledged to this leader. */
  readonly #acknowledged = new Map<Address, Index>();
  /** The event of each peer's last reply. */
  readonly #lastReply = new Map<Address, object>();
  /** The first event after which the `matchIndex` of a peer was too high. It explains why that peer gets no entries. */
  readonly #overcounted = new Map<Address, Overcount>();
  /** The time of the last message to each peer, and the heartbeats since. It is empty while `sendEntries` is not written. */
  readonly #silence = new Map<Address, { since: Millis; heartbeats: number }>();
  /** The last message to each peer since the last heartbeat began. */
  readonly lastSent = new Map<Address, AppendEntries>();

  /**
   * `node` is the leader, and the messages of its last handler call are on their way. `commitIndex`: the leader's
   * commit index when it was still a follower.
   */
  constructor(node: Node, peers: readonly CorrectFollower[], concern: LeaderRule, commitIndex: Index = 0) {
    this.node = node;
    this.#peers = peers;
    this.#concern = concern;
    this.#term = node.state.currentTerm;
    this.#commitIndex = commitIndex;
    for (const peer of node.peers) this.#noteOvercount(peer);
    this.#look();
  }

  /** Sends a write of `value` to the leader, or a no-op. Returns the index of the new entry. */
  asks(value?: string): Index {
    const { node } = this;
    const end = lastIndex(node.state.log);
    node.hears('c1', createRequest(value));
    this.#look();
    const index = answered(node.state);
    const entry = node.state.log[end];
    const isAppended = entry?.term === this.#term && valueIn(entry.command) === value;
    const values = { node: node.me, term: this.#term, end, returned: index, log: formatLog(node.state.log) };
    check(index === end + 1 && isAppended, 'command-not-appended', values);
    return index;
  }

  /** Lets the node win the next election after it has stepped down. Returns the checker for its new term. */
  reelected(commitIndex: Index = 0): LeaderChecker {
    makeLeader(this.node);
    const checker = new LeaderChecker(this.node, this.#peers, this.#concern, commitIndex);
    checker.#isReelected = true;
    return checker;
  }

  /** Fires the leader's heartbeat timer. No peer may stay without a message for the shortest election timeout. */
  heartbeat(): void {
    const { node } = this;
    this.lastSent.clear();
    check(node.fires('heartbeat'), 'no-heartbeat-timer', { node: node.me });
    this.lastHeartbeat = node.lastEvent;
    this.#look();
    for (const [to, silence] of isLeader(node.state) ? this.#silence : []) {
      // In a scenario, the timer can fire early or late, so both measures must show the pause.
      const pause = Math.min(node.now - silence.since, silence.heartbeats++ * heartbeatInterval);
      if (pause + heartbeatInterval >= electionTimeout.min)
        throw failure('no-append-entries', { node: node.me, to, event: 'heartbeat' });
    }
  }

  /**
   * Fires the heartbeat timer and delivers all messages until there are none. Nodes that are not in `within` receive
   * nothing.
   */
  round(within: readonly Address[] = this.node.peers): void {
    this.heartbeat();
    this.talk(within);
  }

  rounds(count: number, within?: readonly Address[]): void {
    for (let i = 0; i < count; i++) this.round(within);
  }

  talk(within: readonly Address[] = this.node.peers): void {
    const messages = maxMessagesPerRound(this.node);
    /** The last delivered message, if the follower refused it and the leader did not go back. */
    let refused: { follower: Address; prevLogIndex: Index } | undefined;
    for (let sent = 0; this.letters.length > 0; sent++) {
      if (sent >= messages)
        throw failure('messages-without-end', { node: this.node.me, messages, ...(refused && { refused }) });
      const { to, message } = this.letters.shift() as PendingMessage;
      if (!within.includes(to)) continue;
      const reply = this.peer(to).answer(message);
      this.reply(to, reply);
      const isStuck = !reply.success && (this.lastSent.get(to)?.prevLogIndex ?? 0) >= message.prevLogIndex;
      refused = isStuck ? { follower: to, prevLogIndex: message.prevLogIndex } : undefined;
    }
  }

  /** Delivers a reply to the leader. */
  reply(from: Address, message: AppendEntriesReply): void {
    const counts = message.success && message.term === this.#term && isLeader(this.node.state);
    const isNew = counts && message.matchIndex > (this.#acknowledged.get(from) ?? 0);
    if (isNew) this.#acknowledged.set(from, message.matchIndex);
    this.node.hears(from, message);
    this.#lastReply.set(from, this.node.lastEvent);
    if (isNew) this.lastSuccess = this.node.lastEvent;
    this.#noteOvercount(from, message);
    this.#look();
  }

  #noteOvercount(from: Address, reply?: AppendEntriesReply): void {
    const { lastEvent: event, state } = this.node;
    const matchIndex = state.role.kind === 'leader' ? (state.role.matchIndex[from] ?? 0) : 0;
    const acknowledged = this.#acknowledged.get(from) ?? 0;
    if (matchIndex > acknowledged && !this.#overcounted.has(from))
      this.#overcounted.set(from, { event, matchIndex, acknowledged, reply });
  }

  /** Delivers a successful reply of the leader's term, unless `changes` replaces these fields. */
  acknowledges(from: Address, matchIndex: Index, changes: Partial<AppendEntriesReply> = {}): void {
    this.reply(from, { kind: 'AppendEntriesReply', term: this.#term, success: true, matchIndex, ...changes });
  }

  peer(name: Address): CorrectFollower {
    const peer = this.#peers.find(({ me }) => me === name);
    if (!peer) throw new Error(`Cannot find the peer ${name}`);
    return peer;
  }

  /** Removes the messages to `peer` from the network and returns them. */
  taken(peer: Address): AppendEntries[] {
    const theirs = this.letters.filter(({ to }) => to === peer);
    this.letters = this.letters.filter(({ to }) => to !== peer);
    return theirs.map(({ message }) => message);
  }

  /**
   * Checks that these peers soon have exactly the leader's log. `timeout`: the maximum number of rounds. By default, the
   * leader may go back and forward one entry at a time.
   */
  bringsUpToDate(peers = this.node.peers, timeout = 2 * lastIndex(this.node.state.log) + 10): void {
    const { state } = this.node;
    const lagging = () => peers.find((peer) => !areEqualEntries(this.peer(peer).log, state.log));
    for (let round = 0; round < timeout && lagging() !== undefined; round++) this.round(peers);
    const follower = lagging();
    if (follower !== undefined) throw this.#explainLag(follower, timeout);
  }

  #explainLag(follower: Address, timeout: number): CheckFailed {
    const { me: node, state } = this.node;
    const { index } = firstDifference(this.peer(follower).log, state.log);
    const last = this.lastSent.get(follower);
    const history = this.#isReelected && { isReelected: true };
    const values = { node, follower, index, heartbeats: timeout, last: last ? describeAppend(last) : null, ...history };
    const overcounted = this.#overcounted.get(follower);
    if (overcounted && overcounted.matchIndex >= index)
      return explainOvercount(overcounted, values, this.#term).at(overcounted.event);
    const next = state.role.kind === 'leader' ? state.role.nextIndex[follower] : undefined;
    const lastReply = this.#lastReply.get(follower) ?? this.node.lastEvent;
    if (last && this.peer(follower).behaviour.most && next && next < index)
      return failure('entry-never-sent', { ...values, next }).at(this.lastSuccess ?? lastReply);
    if (last && last.prevLogIndex >= index && next !== index) return failure('entry-never-sent', values).at(lastReply);
    const ignoresNextIndex = last && index <= last.prevLogIndex + last.entries.length;
    return failure('entry-never-sent', { ...values, ...(ignoresNextIndex && { ignoresNextIndex }) }).at(
      this.lastHeartbeat,
    );
  }

  /** Checks that the leader soon sends only heartbeats, because the followers have all entries. It may first go through its log again. */
  rests(): void {
    this.rounds(2 * lastIndex(this.node.state.log));
    this.heartbeat();
    const waste = this.letters.find(({ message }) => message.entries.length > 0);
    if (waste) check(false, 'entries-sent-again', describeSent(this.node, this.#term, waste));
    this.talk();
  }

  hasCommitted(index: Index): void {
    const { me: node, peers, log, commitIndex: commit } = this.node.state;
    if (commit >= index) return;
    const values = { node, size: peers.length + 1, index, commit, last: log.length, holders: this.holders(index) };
    throw failure('majority-not-committed', values).at(this.lastSuccess ?? this.node.lastEvent);
  }

  /** Checks that the followers soon learn that the entry is committed. */
  announces(index: Index, { peers = this.node.peers, heartbeats = 2 * index + 20, despite }: Announcement): void {
    const followers = peers.map((peer) => this.peer(peer));
    if (despite === 'restart') for (const follower of followers) follower.commitIndex = 0;
    for (let round = 0; round < heartbeats && followers.some(({ commitIndex }) => commitIndex < index); round++) {
      if (despite === 'writes') this.asks('more');
      this.round(peers);
    }
    for (const { me: follower, commitIndex: known } of followers) {
      const last = this.lastSent.get(follower);
      const sent = last?.leaderCommit ?? null;
      const values = { node: this.node.me, index, follower, known, heartbeats, sent, ...(despite && { despite }) };
      if (known < index) throw failure('commit-not-announced', values).at(last ?? this.lastHeartbeat);
    }
  }

  /** Returns the nodes that the leader may count for this entry. */
  holders(index: Index): Address[] {
    const { me, state, peers, disk } = this.node;
    const isSaved = findDifference(disk.log?.slice(0, index), state.log.slice(0, index), 'log') === undefined;
    return [...(isSaved ? [me] : []), ...peers.filter((peer) => (this.#acknowledged.get(peer) ?? 0) >= index)];
  }

  #look(): void {
    const { me: node, state, sent } = this.node;
    if (!isLeader(state)) return;
    if (!areEqualEntries(this.#log, state.log.slice(0, this.#log.length))) {
      const [before, after] = [formatLog(this.#log), formatLog(state.log)];
      throw failure('leader-log-replaced', { node, term: this.#term, before, after });
    }
    for (const entry of state.log.slice(this.#log.length)) this.#log.push({ ...entry });
    for (const letter of ofKind('AppendEntries', sent)) {
      const wrong = findWrongMessage(this.node, this.#term, letter);
      if (wrong) throw wrong.at(letter.message);
      this.letters.push(letter);
      this.#silence.set(letter.to, { since: this.node.now, heartbeats: 0 });
      this.lastSent.set(letter.to, letter.message);
    }
    if (this.#concern === 'commit') this.#commitIsTrue();
    this.#commitIndex = state.commitIndex;
  }

  /**
   * §5.3, §5.4.2: checks that the leader commits only entries that a majority has stored, and that no node can
   * win an election without them.
   */
  #commitIsTrue(): void {
    const { me: node, state, peers } = this.node;
    const { commitIndex: index, log } = state;
    const term = this.#term;
    check(index >= this.#commitIndex, 'commit-index-decreased', { node, before: this.#commitIndex, after: index });
    const wrong = findWronglyApplied(state, this.#applied);
    if (wrong) throw wrong;
    this.#applied = appliedBy(state);
    if (index === this.#commitIndex) return;
    const holders = this.holders(index);
    const size = peers.length + 1;
    check(holders.length > size / 2, 'committed-without-majority', { node, term, size, index, holders });
    const entryTerm = termAt(log, index) ?? 0;
    // A node without the entry wins only with a newer last entry, of a term that the leader's log does not have.
    const newerTerms = new Set(log.map((entry) => entry.term).filter((each) => entryTerm < each && each < term));
    const canBeOverwritten = holders.length < size && newerTerms.size < term - entryTerm - 1;
    check(!canBeOverwritten, 'committed-older-term', { node, term, index, entryTerm });
  }
}

function explainOvercount({ matchIndex, acknowledged, reply }: Overcount, values: NeverSent, term: Term): CheckFailed {
  if (reply && reply.term < term && reply.matchIndex === matchIndex)
    return failure('old-reply-counted', { ...values, term, replyTerm: reply.term, matchIndex });
  return failure('entry-never-sent', { ...values, overcounted: { matchIndex, acknowledged, isInitial: !reply } });
}
