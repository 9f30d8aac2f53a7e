/**
 * The nodes of an election scenario: Raft nodes that run the student's stage over a log that does not change. Helper functions wait
 * until a node is, for example, a candidate. A node may also send PreVotes first, repeat its requests or wait longer after each
 * timeout.
 */

import type { Address, Trace } from '@weekend/protocol';
import type { Election, Raft, RequestVote } from '@weekend/raft';
import { ignoreUnwrittenHandlers } from '../../ignore-unwritten.ts';
import { type RandomScenario, runScenarios, Scenario } from '../../scenario.ts';
import type { RuleViolation } from '../../suite.ts';
import type { TestNode } from '../../test-node.ts';
import { standing } from '../raft/check.ts';
import { formatElectionRun } from '../raft/format-run.ts';
import { endOf, ofKind, preVoteReply, three, vote } from '../raft/messages.ts';
import { RaftTestNodes, type Start } from '../raft/test-nodes.ts';
import { check, failure } from './check.ts';
import { electionNode, logOf } from './node.ts';
import { everyProgress, type Progress, snapshotOf } from './progress.ts';
import type { LeaderEvent } from './texts/elections.en.ts';

export type Node = TestNode<Raft>;

/** Only every fifth random scenario checks the handlers. */
const inspectEvery = 5;

/** A milestone with more scenarios has many similar ones, so each of them runs with only one `Progress`. */
const maxProduct = 40;

export type ElectionScenario = (testNodes: TestNodes) => void;

/**
 * Runs these scenarios in order, then the fixed ones again with `progresses`, and returns the first failure. Only the
 * handlers in `needed` must be written.
 */
export function runElectionScenarios(
  stage: Election,
  needed: readonly (keyof Election)[],
  acts: readonly (ElectionScenario | RandomScenario<TestNodes>)[],
  progresses = everyProgress,
): RuleViolation | undefined {
  const protocol = electionNode(ignoreUnwrittenHandlers(stage, needed, ['disregards']), true);
  const sampled = acts.map((each) => {
    if (typeof each === 'function' || each.seed % inspectEvery === 1) return each;
    const act: typeof each.act = (nodes, events) => each.act(Object.assign(nodes, { checksHandlers: false }), events);
    return { ...each, act };
  });
  const fixed = acts.filter((act) => typeof act === 'function');
  for (const [turn, progress] of progresses.entries())
    for (const [i, act] of fixed.entries())
      if (fixed.length <= maxProduct || i % progresses.length === turn)
        sampled.push((nodes) => act(Object.assign(nodes, { progress, checksHandlers: false })));
  return runScenarios<Raft, TestNodes>(formatElectionRun, sampled, (scenario) => new TestNodes(scenario, protocol));
}

/** Skips the runs of a slow scenario with a `Progress`. */
export const once =
  (act: ElectionScenario): ElectionScenario =>
  (testNodes) =>
    testNodes.progress ?? act(testNodes);

/** Runs `act` on a node that has had no message for about a minute of election timeouts. */
export const afterLongPartition = (act: (node: Node) => void): ElectionScenario =>
  once((testNodes) => {
    testNodes.checksHandlers = false;
    const node = testNodes.follower(three, { term: 2, log: [1, 2, 2] });
    for (let timeouts = 0; timeouts < 260; timeouts++) node.fires('election');
    act(node);
  });

export class TestNodes extends RaftTestNodes {
  protected readonly logOf = logOf;
  progress: Progress | undefined;

  override follower(names: readonly Address[], start?: Start): Node {
    const { trace } = this.scenario;
    const first = trace.length;
    const node = this.progress ? this.#withProgress(this.progress, names, start) : super.follower(names, start);
    histories.set(node, () => trace.slice(first));
    return node;
  }

  #withProgress({ uncommitted, isCompacted }: Progress, names: readonly Address[], start: Start = {}): Node {
    const { term: currentTerm = 0, votedFor = null } = start;
    const log = logOf(start.log ?? (currentTerm > 2 ? [1, 1] : []));
    const committed = Math.max(0, log.length - uncommitted);
    const compacted = isCompacted &&
      committed > 0 && { snapshot: snapshotOf(log, committed, names), log: log.slice(committed) };
    const part = { ...start, disk: { currentTerm, votedFor, log, ...compacted } };
    const node = super.follower(names, part);
    Object.assign(node.state, { commitIndex: committed, lastApplied: committed });
    // Otherwise, the scenario would blame another node's handler for this change.
    this.scenario.turnTaken(node.me);
    if (log.length > 0) pasts.set(node, { committed, isAboutLogs: start.log !== undefined });
    return node;
  }

  /** Returns a node that is a candidate in a term after `term`. */
  candidate(names: readonly Address[], start: Start = {}): Node {
    const node = this.follower(names, start);
    makeCandidate(node);
    return node;
  }

  /** Returns a node that has won the election of a term after `term`. */
  leader(names: readonly Address[], start: Start = {}): Node {
    const node = this.candidate(names, start);
    makeLeader(node);
    return node;
  }

  /**
   * Returns a node in this role. The student's handlers bring it there if they are written; otherwise the state is
   * built as in Figure 2.
   */
  already(role: 'candidate' | 'leader', names: readonly Address[], start: Start = {}): Node {
    const trial = new TestNodes(new Scenario<Raft>(), this.protocol);
    trial.progress = this.progress;
    trial.checksHandlers = this.checksHandlers;
    try {
      trial[role](names, start);
    } catch {
      return this.#described(role, names, start);
    }
    return this[role](names, start);
  }

  #described(role: 'candidate' | 'leader', names: readonly Address[], { term = 0, ...start }: Start): Node {
    const me = names[0] as Address;
    const node = this.follower(names, { ...start, term: term + 1, votedFor: me });
    if (role === 'candidate') {
      node.state.role = { kind: 'candidate', votes: [me] };
      return node;
    }
    const perPeer = (index: number) => Object.fromEntries(node.peers.map((peer) => [peer, index]));
    node.state.role = { kind: 'leader', nextIndex: perPeer(1), matchIndex: perPeer(0) };
    node.timers.delete('election');
    return node;
  }
}

const pasts = new WeakMap<Node, { committed: number; isAboutLogs: boolean }>();

/** Returns the request with a log that fits the voter's `Progress`: an up-to-date log has all committed entries (§5.4.3). */
export function fitRequest(voter: Node, request: RequestVote): RequestVote {
  const [past, own] = [pasts.get(voter), endOf(voter.state.log)];
  if (!past) return request;
  if (!past.isAboutLogs) return { ...request, lastLogIndex: 3, lastLogTerm: Math.min(2, request.term - 1) };
  if (request.lastLogTerm <= own.lastLogTerm) return request;
  return { ...request, lastLogIndex: Math.max(request.lastLogIndex, past.committed + 1) };
}

const histories = new WeakMap<Node, () => Trace<Raft>>();

/** Returns what happened to a node since it was created, and the messages that it sent. */
export const eventsOf = (node: Node): Trace<Raft> =>
  (histories.get(node)?.() ?? []).filter((event) =>
    'message' in event
      ? event[event.kind === 'send' ? 'from' : 'to'] === node.me
      : 'node' in event && event.node === node.me,
  );

export const isLeader = (node: Node): boolean => node.state.role.kind === 'leader';

/** Fails if the node is no longer the leader of term `led` after `event`. */
export function stillLeads(node: Node, led: number, event: LeaderEvent): void {
  const isSame = isLeader(node) && node.state.currentTerm === led;
  check(isSame, 'leader-stepped-down', { ...standing(node.state), led, event });
}

/** Fails if the node names a leader. Call it only if no heartbeat has arrived in the node's term. */
export function followsNobody({ me, state: { role, currentTerm: term } }: Node): void {
  const leader = role.kind === 'follower' ? role.leader : null;
  check(leader === null, 'unknown-leader', { node: me, leader: leader ?? '', term });
}

/** The maximum number of timeouts before a node must start a new election. It may resend requests or send PreVotes first. */
const patience = 10;

/** Fires the node's timer until it is a candidate in a new term. In a cluster of one it may already be the leader. */
export function makeCandidate(node: Node): void {
  const before = node.state.currentTerm;
  for (let i = 0; i < patience; i++) {
    check(i === 0 || node.timers.has('election'), 'no-election', { node: node.me, times: i, term: before });
    check(node.fires('election'), 'no-timer', standing(node.state));
    answerPreVotes(node);
    if (node.state.currentTerm > before && node.state.role.kind !== 'follower') return;
    if (isLeader(node)) throw failure('no-election', { node: node.me, times: i + 1, term: before });
  }
  throw failure('no-election', { node: node.me, times: patience, term: before });
}

/** Lets all peers accept the candidate's PreVote. */
function answerPreVotes(node: Node): void {
  const { currentTerm } = node.state;
  for (const { to } of ofKind('PreVote', node.sent)) {
    if (node.state.currentTerm !== currentTerm || isLeader(node)) return;
    node.hears(to, preVoteReply(currentTerm, true));
  }
}

/** Lets the peers vote for the candidate until it is the leader. */
export function makeLeader(node: Node): void {
  const { currentTerm } = node.state;
  for (const peer of node.peers) {
    if (isLeader(node)) return;
    node.hears(peer, vote(currentTerm));
  }
  const size = node.peers.length + 1;
  check(isLeader(node), 'majority-ignored', { ...standing(node.state), votes: size, size, votedIn: currentTerm });
}

/** Fails if the node leads with fewer votes than a majority, or does not lead although it has a majority in term `votedIn`. */
export function checkLeadsExactlyWith(
  node: Node,
  votes: number,
  size: number,
  votedIn: number = node.state.currentTerm,
): void {
  const needed = Math.floor(size / 2) + 1;
  const { me, state } = node;
  if (votes < needed)
    check(!isLeader(node), 'leader-too-early', { node: me, term: state.currentTerm, votes, size, needed });
  if (votes < needed || isLeader(node)) return;
  const turns = eventsOf(node).filter((event) => event.kind === 'deliver' || event.kind === 'timer');
  const asCandidate = turns.findLastIndex(
    ({ state }) => state?.role.kind === 'candidate' && state.currentTerm === votedIn,
  );
  const gaveUp = turns[asCandidate + 1];
  throw failure('majority-ignored', { ...standing(state), votes, size, votedIn }).at(gaveUp ?? node.lastEvent);
}
