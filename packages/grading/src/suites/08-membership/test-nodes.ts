/** The nodes of a scenario: n1 runs the student's stage, with a correct election, replication and key-value store. */

import { type Address, checkHandlers, type Protocol } from '@weekend/protocol';
import { replaceHandlers } from '@weekend/protocol/internal/replace-handlers';
import {
  type Entry,
  type Index,
  type Members,
  type Membership,
  membersAt,
  type Raft,
  raftNode,
  type Snapshots,
  type Stages,
  type State,
  type Term,
} from '@weekend/raft';
import { unlessUnwritten } from '../../ignore-unwritten.ts';
import { type RandomScenario, runScenarios } from '../../scenario.ts';
import type { MilestoneTest, RandomOptions } from '../../suite.ts';
import type { TestNode } from '../../test-node.ts';
import { put } from '../05-kv-store/client-requests.ts';
import { formatSteps } from '../07-snapshots/format-steps.ts';
import { heartbeat, vote } from '../raft/messages.ts';
import { checkOwnWork } from '../raft/own-work/check-own-work.ts';
import { plainElection } from '../raft/plain-election.ts';
import { plainKeyValue } from '../raft/plain-key-value.ts';
import { plainReplication } from '../raft/plain-replication.ts';
import { plainSnapshots } from '../raft/plain-snapshots.ts';
import { wellFormed } from '../raft/well-formed.ts';
import { check, failure } from './check.ts';
import { describeStep } from './describe-step.ts';
import { explainWrongResults } from './wrong-results.ts';

export type Node = TestNode<Raft>;

/** The members with which every cluster starts. */
const firstVoters = ['n1', 'n2', 'n3'];

export function membershipNode(membership: Membership, others: Partial<Stages> = {}): Protocol<Raft> {
  const plain = { election: plainElection, replication: plainReplication, keyValue: plainKeyValue };
  return wellFormed(
    explainWrongResults(checkOwnWork('membership', withFixedEntries(membership)), (watched) =>
      raftNode({ ...plain, ...others, membership: watched }, { voters: firstVoters }),
    ),
  );
}

/**
 * Starts n1 in term 4. The initial members are n1, n2 and n3. A snapshot replaces the log up to `compacted`.
 * If `log` is shorter, the node takes this snapshot when it commits that entry as the leader.
 */
export type StartNode = (log?: readonly Entry[], me?: Address, compacted?: Index) => Node;

/** A value of `compacted`: the leader takes a snapshot whenever it commits entries. */
export const always = Number.POSITIVE_INFINITY;

/** Returns a stage that takes a snapshot of the entries up to `compacted`. */
const snapshotAt = (compacted: Index): Snapshots => ({
  ...plainSnapshots,
  take(state) {
    const isDue = compacted === always ? state.role.kind === 'leader' : state.lastApplied === compacted;
    return isDue ? plainSnapshots.take({ ...state, compactAfter: 0 }) : null;
  },
});

export type TestCase = (start: StartNode, stage: Membership) => void;

type Cases = (options: RandomOptions) => readonly (TestCase | RandomScenario<StartNode>)[];

/**
 * Returns a test that runs scenarios until one fails. Only the handlers in `needed` must be written. `ours`: handlers that replace
 * the student's.
 */
export function testOf(
  needed: readonly (keyof Membership)[],
  cases: Cases,
  ours: Partial<Membership> = {},
  describe = describeStep,
): MilestoneTest<Membership> {
  const format = formatSteps(describe);
  return (stage, options) => {
    const written = { ...withDefaults(stage, needed), ...ours };
    const acts = cases(options).map((act) => (typeof act === 'function' ? (on: StartNode) => act(on, written) : act));
    return runScenarios<Raft, StartNode>(format, acts, (scenario) => (log = [], me = 'n1', compacted = 0) => {
      const disk = { currentTerm: 4, votedFor: null, log: [...log] };
      const protocol = checkHandlers(
        membershipNode(written, compacted > 0 ? { snapshots: snapshotAt(compacted) } : {}),
      );
      const node = scenario.actor(protocol, { me, peers: firstVoters.filter((name) => name !== me), disk });
      if (compacted === 0 || compacted > log.length) return node;
      append(node, 'n2', 4, compacted, [], compacted);
      node.fires('snapshot');
      node.crashes();
      return node;
    });
  };
}

/** Handlers with the behaviour of a cluster whose members never change. */
const defaults: Membership = {
  members: (state) => membersAt(state).members,
  logReceivers: () => [],
  majorityIndex: ({ log }) => log.length,
  onChangeMembers() {},
  onLearnerProgress() {},
  onMembersCommitted() {},
  ignoresVoteRequest: () => false,
  canStartElection: () => true,
};

const withDefaults = (stage: Membership, needed: readonly (keyof Membership)[]): Membership =>
  replaceHandlers(defaults, (name, byDefault) => (...args) => {
    const run = (): unknown => Reflect.apply(stage[name], stage, args);
    return needed.includes(name) ? run() : unlessUnwritten(run, () => byDefault(...args));
  });

/** Returns handlers that fail if they change the latest configuration in the log. */
const withFixedEntries = (stage: Membership): Membership =>
  replaceHandlers(defaults, (handler) => (...args) => {
    const state = args[0] as State;
    const { index, members } = membersAt(state);
    const lists = (['voters', 'learners'] as const).map((field) => ({ field, before: [...members[field]] }));
    const result = Reflect.apply(stage[handler], stage, args);
    for (const { field, before } of lists) {
      const after = members[field];
      const isSame = after.length === before.length && before.every((name, i) => after[i] === name);
      if (!isSame)
        throw failure('configuration-changed', { node: state.me, handler, index, field, before, after: [...after] });
    }
    return result;
  });

/** Returns entries of these terms. `members` contains the configuration entries by their index. */
export const logOf = (terms: readonly number[], members: Readonly<Record<Index, Members>> = {}): Entry[] =>
  terms.map((term, i): Entry => {
    const configuration = members[i + 1];
    return { term, command: configuration ? { kind: 'no-op', members: configuration } : { kind: 'no-op' } };
  });

export function members(version: number, voters: readonly Address[], learners: readonly Address[] = []): Members {
  return { version, voters, learners };
}

/** Delivers the entries after `prev` from the leader `from`. Its log agrees with that of the node up to `prev`. */
export function append(node: Node, from: Address, term: Term, prev: Index, entries: Entry[], leaderCommit = 0): void {
  const prevLogTerm = node.state.log[prev - 1]?.term ?? 0;
  node.hears(from, { ...heartbeat(term, from), prevLogIndex: prev, prevLogTerm, entries, leaderCommit });
}

/** Makes n1 the leader of the next term, usually 5. It appends an entry of this term. */
export function lead(node: Node): Node {
  node.fires('election');
  check(node.state.role.kind !== 'follower', 'voter-does-not-stand', { node: node.me });
  for (const peer of node.state.peers)
    if (node.state.role.kind !== 'leader') node.hears(peer, vote(node.state.currentTerm));
  return node;
}

/** Lets these nodes store the log of n1 up to `matchIndex` (default: all of it). */
export function acknowledge(node: Node, by: readonly Address[], matchIndex = node.state.log.length): void {
  for (const peer of by)
    node.hears(peer, { kind: 'AppendEntriesReply', term: node.state.currentTerm, success: true, matchIndex });
  node.fires('snapshot');
}

/** Lets all voters store the whole log, so that all of it is committed. */
export const commitAll = (node: Node): void => acknowledge(node, [...node.state.peers]);

export function write(node: Node): void {
  node.hears('c1', { kind: 'Request', id: { session: null, seq: 1 }, ask: put('k', 'v') });
}

/**
 * Sends the node a request to add or remove the member `who`. `version`: the version of the members that the operator
 * has read. Returns the members afterwards.
 */
export function change(node: Node, what: 'add' | 'remove', who: Address, version: number): Members {
  node.hears('operator', { kind: 'ChangeMembers', change: what, node: who, version });
  return latest(node);
}

/** Returns the members according to the latest configuration in the log. */
export const latest = ({ state }: Node): Members => membersAt(state).members;
