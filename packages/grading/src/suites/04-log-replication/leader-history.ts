/**
 * §5.3, §5.4.2: tests one node that leads several terms. Other nodes lead in between and overwrite entries. Messages and
 * replies are lost, late or repeated, also in later terms. Whenever the network works again, the followers must catch up.
 */

import type { Address } from '@weekend/protocol';
import { type AppendEntriesReply, type Entry, type Index, type Term, termAt } from '@weekend/raft';
import { Random } from '@weekend/simulator';
import type { RandomScenario } from '../../scenario.ts';
import type { RandomOptions } from '../../suite.ts';
import { heartbeatRefused, names } from '../raft/messages.ts';
import { randomScenarios } from '../raft/random-runs.ts';
import { CorrectFollower } from './correct-followers.ts';
import { areEqualEntries, entriesBetween, entry, logOf } from './entries.ts';
import { LeaderChecker, type LeaderRule } from './leader-checker.ts';
import type { Node, TestNodes } from './test-nodes.ts';

/** Only every tenth scenario checks the handlers, because this check takes most of its time. */
const inspectEvery = 10;

const runs = {
  messages: { label: 'repair history, term', seedsPerRun: 6, events: 10 },
  commit: { label: 'leader history, event', seedsPerRun: 3, events: 60 },
};

export const leaderHistories = (options: RandomOptions, rule: LeaderRule): RandomScenario<TestNodes>[] =>
  randomScenarios(options, runs[rule], (testNodes, randoms, { seed, position }) => {
    testNodes.checksHandlers = rule === 'commit' && position % inspectEvery === 0;
    const history = new LeaderHistory(testNodes, new Random(seed, 'leader history'), rule);
    for (const random of randoms) {
      if (rule === 'commit') history.step(random);
      else history.shortTerm(random);
    }
    if (rule === 'commit') history.end(new Random(seed, 'end of the leader history'));
  });

class LeaderHistory {
  readonly #n1: Node;
  readonly #peers: readonly CorrectFollower[];
  readonly #rule: LeaderRule;
  #leader: LeaderChecker;
  /** The last entry that every later leader must have, even if no node knows yet that it is committed. */
  #committed: Index = 0;
  /** Whether `onAppendEntries` has left a wrong log. The milestones of that handler report it. */
  #isOver = false;
  /** All replies so far. Each of them can arrive at any later time, and more than once. */
  readonly #replies: { from: Address; message: AppendEntriesReply }[] = [];

  constructor(testNodes: TestNodes, random: Random, rule: LeaderRule) {
    this.#rule = rule;
    const terms = [1, 1, 2, 3].slice(0, random.between(rule === 'commit' ? 0 : 1, 4));
    const log = logOf(terms);
    this.#n1 = testNodes.leader(names(rule === 'commit' ? random.between(2, 6) : 5), { term: 3, log: terms });
    this.#peers = this.#n1.peers.map(
      (peer) => new CorrectFollower(peer, log.slice(0, random.between(0, log.length)), { hints: random.happens(0.5) }),
    );
    this.#leader = new LeaderChecker(this.#n1, this.#peers, rule);
  }

  step(random: Random): void {
    const leader = this.#leader;
    if (random.happens(0.1)) this.#otherLeader(random);
    else if (random.happens(0.25)) leader.asks('a');
    else if (random.happens(0.3)) leader.heartbeat();
    else if (random.happens(0.5) && leader.letters.length > 0) {
      const { to, message } = random.pick(leader.letters);
      this.#replies.push({ from: to, message: leader.peer(to).answer(message) });
    } else if (this.#replies.length > 0) {
      const { from, message } = random.pick(random.happens(0.3) ? this.#replies : this.#replies.slice(-3));
      leader.reply(from, message);
    }
  }

  /** Checks that any majority commits a new entry and learns of the commit, with or without more writes. */
  end(random: Random): void {
    const leader = this.#leader;
    const { peers, state } = this.#n1;
    const others = [...peers];
    while (others.length > (peers.length + 1) / 2) others.splice(random.below(others.length), 1);
    const index = leader.asks('last');
    const isBusy = random.happens(0.5);
    leader.bringsUpToDate(others);
    const timeout = 2 * index + 10;
    for (let round = 0; round < timeout && state.commitIndex < index; round++) leader.round(others);
    leader.hasCommitted(index);
    leader.announces(index, { peers: others, ...(isBusy && { despite: 'writes' }) });
    if (!isBusy) leader.announces(index, { peers: others, despite: 'restart' });
  }

  /** Runs a term in which n1 reaches only one follower: for one exchange of messages, or until this follower has caught up. */
  shortTerm(random: Random): void {
    if (this.#isOver) return;
    const leader = this.#leader;
    const peer = random.pick(this.#peers.slice(0, random.between(1, 2)));
    for (let writes = random.pick([0, 0, 0, 1, 4]); writes > 0; writes--) leader.asks('a');
    // With two entries at a time, the follower catches up only if the leader uses each successful reply.
    peer.behaviour.most = 2;
    if (random.happens(0.6)) leader.bringsUpToDate([peer.me]);
    else for (const message of leader.taken(peer.me)) leader.reply(peer.me, peer.answer(message));
    this.#otherLeader(random);
  }

  /** Another node wins an election and replaces uncommitted entries on some nodes. Then n1 wins the next election. */
  #otherLeader(random: Random): void {
    const n1 = this.#n1;
    this.#updateCommitted(n1.state.currentTerm);
    // `LeaderChecker` also accepts the commit of an older entry that every possible leader has.
    this.#committed = Math.max(this.#committed, n1.state.commitIndex);
    const term = n1.state.currentTerm + random.between(1, 2);
    const kept = n1.state.log.slice(0, random.between(this.#committed, n1.state.log.length));
    // If the log keeps its length, the indexes of n1's last term occur again in its next term.
    const keepsLength = this.#rule === 'messages' && random.happens(0.8);
    const length = keepsLength ? n1.state.log.length - kept.length : random.between(0, 3);
    const added = Array.from({ length }, (_, i) => entry(kept.length + i + 1, term));
    const log: readonly Entry[] = [...kept, ...added];
    const expected = added.length > 0 ? log : [...n1.state.log];
    const other = random.pick(this.#peers);
    other.log = [...log];
    const reached = this.#peers.filter((peer) => peer !== other && random.happens(0.3));
    for (const peer of reached) peer.answer(entriesBetween(log, { term, leader: other.me, prev: 0 }));
    n1.hears(other.me, heartbeatRefused(term));
    const prev = random.between(this.#committed, kept.length);
    const commit = this.#committed;
    n1.hears(other.me, entriesBetween(log, { term, leader: other.me, prev, commit }));
    this.#isOver = this.#rule === 'messages' && !areEqualEntries(n1.state.log, expected);
    if (this.#isOver) return;
    this.#updateCommitted(term);
    const { commitIndex } = n1.state;
    if (random.happens(0.5)) n1.fires('election');
    // A late reply reaches a follower or a candidate.
    const late = random.pick([...this.#replies.slice(-2), { from: other.me, message: heartbeatRefused(term) }]);
    n1.hears(late.from, late.message);
    this.#leader = this.#leader.reelected(commitIndex);
  }

  /** Finds the last entry of `term` that a majority stores (§5.4.2). */
  #updateCommitted(term: Term): void {
    const { log } = this.#n1.state;
    const logs = [log, ...this.#peers.map((peer) => peer.log)];
    const isCommitted = (index: Index) =>
      termAt(log, index) === term && logs.filter((one) => termAt(one, index) === term).length > logs.length / 2;
    for (let index = log.length; index > this.#committed; index--) if (isCommitted(index)) this.#committed = index;
  }
}
