/** The nodes of a scenario: n1 runs the student's stage, with a correct election, replication and key-value store. */

import { checkHandlers, type Millis, type Protocol } from '@weekend/protocol';
import {
  type Entry,
  type Index,
  type InstallSnapshot,
  type KeyValue,
  type NodeLimits,
  type Raft,
  raftNode,
  type SnapshotRequest,
  type Snapshots,
  type Stages,
  termAt,
} from '@weekend/raft';
import { CheckFailed } from '../../check.ts';
import { ignoreUnwrittenHandlers } from '../../ignore-unwritten.ts';
import { type RandomScenario, runScenarios } from '../../scenario.ts';
import type { MilestoneTest, RandomOptions } from '../../suite.ts';
import { get, put } from '../05-kv-store/client-requests.ts';
import { ofKind, three, vote } from '../raft/messages.ts';
import { checkOwnWork } from '../raft/own-work/check-own-work.ts';
import { plainElection } from '../raft/plain-election.ts';
import { plainKeyValue } from '../raft/plain-key-value.ts';
import { plainReplication } from '../raft/plain-replication.ts';
import { wellFormed } from '../raft/well-formed.ts';
import { check, event } from './check.ts';
import { checkDisk, checkFields, checkState, findWrongReply, type Node } from './check-node.ts';
import { describeStep } from './describe-step.ts';
import { formatSteps } from './format-steps.ts';
import { appendEntries, chunkSize, term, trackChange, withStore } from './history.ts';

/** The number of applied entries after which a test node should take a snapshot. */
const compactAfter = 5;

const keyValue: KeyValue = {
  ...plainKeyValue,
  apply(state, entry, index, world) {
    plainKeyValue.apply(state, entry, index, world);
    Object.assign(state.kv.machine, trackChange(state.kv.machine, entry.command, index));
  },
};

export function snapshotNode(
  snapshots: Snapshots,
  others: Partial<Stages> = {},
  limits: NodeLimits = {},
): Protocol<Raft> {
  const stages = {
    election: plainElection,
    replication: plainReplication,
    keyValue,
    ...others,
    snapshots: checkOwnWork('snapshots', snapshots),
  };
  return wellFormed(raftNode(stages, { compactAfter, chunkSize, ...limits }));
}

/**
 * Starts n1 as a follower of term 6 that stores `log`. It has voted for the leader n2. `partSize`: the size of the parts of its
 * own snapshots.
 */
export type StartNode = (log?: readonly Entry[], partSize?: number, variation?: Variation) => Node;

/** Differences from the usual node that must not change what the stage does. `id` names the remark in the report. */
const variations = [
  { id: 'with-plain-store', me: 'n1', votedFor: 'n2' },
  { id: 'with-other-vote', me: 'n1', votedFor: 'n3' },
  { id: 'as-learner', me: 'n4', votedFor: null },
  { id: 'as-new-node', me: 'n5', votedFor: null },
] as const;

type Variation = (typeof variations)[number];

export type TestCase = (start: StartNode) => void;

type Cases = (options: RandomOptions) => readonly (TestCase | RandomScenario<StartNode>)[];

/** Returns a test that runs scenarios until one fails. Only the handlers in `needed` must be written. */
export function testOf(needed: readonly (keyof Snapshots)[], cases: Cases): MilestoneTest<Snapshots> {
  const format = formatSteps(describeStep);
  return (stage, options) => {
    const handlers = ignoreUnwrittenHandlers(stage, needed, ['take']);
    return runScenarios<Raft, StartNode>(
      format,
      withVariations(cases(options)),
      (scenario) =>
        (log = [], partSize = chunkSize, variation = undefined) => {
          const { me = 'n1', votedFor = 'n2' } = variation ?? {};
          const disk = { currentTerm: term, votedFor, log: [...log] };
          const protocol = snapshotNode(handlers, {}, { chunkSize: partSize, voters: three });
          const peers = three.filter((name) => name !== me);
          return scenario.actor(variation ? protocol : checkHandlers(protocol), { me, peers, disk });
        },
    );
  };
}

/** Returns the cases, and then the fixed ones with the first variation and with one of the others in turn. */
function withVariations(cases: ReturnType<Cases>): ReturnType<Cases> {
  return [...cases, ...cases.flatMap((act, i) => (typeof act === 'function' ? vary(act, i) : []))];
}

function vary(act: TestCase, position: number): TestCase[] {
  let leavesTerm = false;
  const chosen = variations.filter((_, i) => i === 0 || i === 1 + (position % (variations.length - 1)));
  return chosen.map((variation) => (start) => {
    // Only a voter can start an election, and a new term clears the vote. So such a case varies only the store.
    if (leavesTerm) return;
    let node: Node | undefined;
    try {
      withStore(variation.id !== 'with-plain-store', () => act((log, size) => (node = start(log, size, variation))));
      leavesTerm = node?.state.currentTerm !== term;
    } catch (error) {
      if (!(error instanceof CheckFailed)) throw error;
      error.remark = event(variation.id);
      // A new node may wait with its own snapshots until it is a voter.
      if (variation.me === 'n1' || error.mistake?.id !== 'no-snapshot') throw error;
    }
  });
}

/** Delivers the entries after `prev` up to `end` from the leader n2, which has committed those up to `leaderCommit`. */
export function append(node: Node, prev: Index, end: Index, leaderCommit: Index): void {
  node.hears('n2', appendEntries(prev, end, leaderCommit));
  checkState(node);
}

/** Informs the node one by one that the entries up to `index` are committed, and lets it apply them. */
export function commit(node: Node, index: Index): void {
  for (let next = node.state.commitIndex + 1; next <= index; next++) append(node, next - 1, next, next);
}

/** Commits entries until the stage takes a snapshot. Returns its content. */
export function commitUntilSnapshot(node: Node): SnapshotRequest {
  const before = node.state.snapshot?.lastIndex ?? 0;
  const latest = before + 2 * compactAfter;
  for (let next = node.state.commitIndex + 1; next <= latest && !node.state.writing; next++) commit(node, next);
  const applied = node.state.lastApplied - before;
  const request = takenSnapshot(node, applied);
  check(!(applied < compactAfter / 2), 'too-early', { node: node.me, applied, limit: compactAfter });
  return request;
}

function takenSnapshot({ me: node, state }: Node, applied: number): SnapshotRequest {
  check(state.writing !== undefined, 'no-snapshot', { node, applied, limit: compactAfter });
  return state.writing.request;
}

/** Lets the node write all parts of its snapshot. With `mayDiscard`, the node may also keep its old snapshot and its log. */
export function finishSnapshot(node: Node, { mayDiscard = node.me !== 'n1' } = {}): void {
  const stored = (): unknown => [node.state.snapshot, [...node.state.log], node.disk];
  const before = mayDiscard && JSON.stringify(stored());
  const { lastIndex = 0 } = node.state.writing?.request ?? {};
  const { lastApplied } = node.state;
  const expected = node.state.log.length;
  // The node writes one part each time the timer fires. 20 times are enough, because the snapshots of these tests have fewer parts.
  for (let part = 0; part < 20 && node.fires('snapshot'); part++) checkState(node);
  if (mayDiscard && JSON.stringify(stored()) === before) return;
  const saved = node.disk.snapshot?.lastIndex ?? null;
  check(saved === lastIndex, 'snapshot-not-saved', { node: node.me, saved, lastIndex });
  const found = node.state.log.length;
  check(found === expected, 'log-length', { node: node.me, found, expected, lastIndex });
  checkProgress(node, lastApplied, lastIndex);
  checkDisk(node);
}

/** Makes n1 the leader of the next term. */
export function makeLeader(node: Node): void {
  node.fires('election');
  node.hears('n3', vote(node.state.currentTerm));
  if (node.state.role.kind !== 'leader') throw new Error('Cannot continue: n1 has a majority, but is not the leader');
}

/** Makes n1 a leader with a waiting write and a waiting read. Returns the last index before their entries. */
export function makeBusyLeader(node: Node): Index {
  makeLeader(node);
  const end = node.state.log.length;
  for (const [i, ask] of [put('x', 'a'), get('x', 'consistent')].entries())
    node.hears('c1', { kind: 'Request', id: { session: null, seq: i + 1 }, ask });
  return end;
}

/** Informs the leader n1 that n3 stores the entries up to `matchIndex`. */
export function acknowledge(node: Node, matchIndex: Index): void {
  node.hears('n3', { kind: 'AppendEntriesReply', term: node.state.currentTerm, success: true, matchIndex });
  checkState(node);
}

/** Lets the leader n1 commit the entries up to `end` at once. Returns the content of the snapshot that the stage takes. */
export function commitAsLeader(node: Node, end: Index = node.state.log.length): SnapshotRequest {
  acknowledge(node, end);
  return takenSnapshot(node, end - (node.state.snapshot?.lastIndex ?? 0));
}

/**
 * Sends a snapshot from its leader, part by part, as n1 requests them. Returns the `matchIndex` of the reply that ends the
 * transfer, or null if there is no such reply. `first`: the part that the leader sends first. `delivered`: the parts that n1
 * has already received. `pause`: the time before each part.
 */
export function install(
  node: Node,
  parts: readonly InstallSnapshot[],
  first = 0,
  delivered = new Set<number>(),
  pause: Millis = 0,
): Index | null {
  const before = node.state.snapshot;
  for (let round = 0, next = first; round < 3 * parts.length + 5; round++) {
    const part = (parts[next] ?? parts[0]) as InstallSnapshot;
    node.now += pause;
    receive(node, part);
    delivered.add(part.chunk);
    const replies = node.sent.filter(({ to }) => to === parts[0]?.leaderId).map(({ message }) => message);
    for (const reply of replies) {
      if (reply.kind === 'AppendEntriesReply' && reply.success) return reply.matchIndex;
      if (reply.kind !== 'InstallSnapshotReply') continue;
      checkFields(node.me, reply, { term: part.term, lastIndex: part.snapshot.lastIndex });
      next = reply.nextChunk;
      const missing = [...parts.keys(), parts.length].find((chunk) => !delivered.has(chunk)) ?? 0;
      check(!(missing < next), 'part-skipped', { node: node.me, requested: next, missing });
    }
    // The snapshot is installed, so the transfer ends, even without a successful `AppendEntriesReply`.
    if (node.state.snapshot !== before) return null;
  }
  return null;
}

/** Checks that a node requests all parts of a snapshot that it needs, and then confirms the snapshot. See `install`. */
export function installs(...transfer: Parameters<typeof install>): void {
  const [node, parts] = transfer;
  const { lastIndex, lastTerm } = (parts[0] as InstallSnapshot).snapshot;
  // Rule 6: if the log already contains the entries, the node may apply them after the next heartbeat.
  const hadEntries = termAt(node.state.log, lastIndex) === lastTerm;
  const matched = install(...transfer);
  const { me, lastApplied } = node.state;
  const isInstalled = matched !== null && matched >= lastIndex && (hadEntries || lastApplied === lastIndex);
  check(isInstalled, 'not-installed', { node: me, lastIndex, matched, lastApplied, hadEntries, parts: parts.length });
}

export function receive(node: Node, part: InstallSnapshot): void {
  const { lastApplied } = node.state;
  node.hears(part.leaderId, part);
  const wrong = findWrongReply(node.state, node.sent);
  if (wrong) throw wrong;
  for (const { message } of ofKind('AppendEntriesReply', node.sent))
    if (message.success) checkFields(node.me, message, { term: node.state.currentTerm });
  checkState(node);
  checkProgress(node, lastApplied, part.snapshot.lastIndex);
  checkDisk(node, true);
}

/** Checks that the data of a node did not go back in time. */
function checkProgress({ me: node, state }: Node, applied: Index, lastIndex: Index): void {
  const { lastApplied: found } = state;
  const change = { field: 'lastApplied', found, expected: applied };
  check(found >= applied, 'older-snapshot-used', { node, applied, lastIndex, ...change });
}
