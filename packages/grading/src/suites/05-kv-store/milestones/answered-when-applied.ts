/** §5.3, §8: tests that a client gets the result of its write after the write was applied. */
import {
  type Answer,
  type KeyValue,
  type Message,
  quorumTimeout,
  type RequestId,
  type State,
  type Write,
} from '@weekend/raft';
import type { CheckFailed } from '../../../check.ts';
import type { MilestoneTest } from '../../../suite.ts';
import { anyRequests } from '../any-requests/scenarios.ts';
import { check, event, failure } from '../check.ts';
import { cas, formatReply, formatRequest, get, isSameId, put, remove, removeTree } from '../client-requests.ts';
import {
  type Cluster,
  type KvScenario,
  kvScenario,
  largeScenario,
  leaderlessScenario,
  runScenarios,
} from '../cluster.ts';
import { runFollowerScenarios } from '../follower.ts';
import { forWrites } from '../node.ts';
import { type ClientRequest, checkNotRefused, describe } from '../sent-requests.ts';
import { deletesAroundSnapshot, tryAfterSnapshot } from './after-snapshot.ts';
import { getsAfter, unusualKeys, unusualPuts } from './stored-keys.ts';

export const answeredWhenApplied: MilestoneTest<KeyValue> = (stage, randomOptions) =>
  runScenarios(stage, forWrites, [
    isWritten(1),
    // In the next scenarios, an early reply would show only as an outdated read.
    notBeforeCommit,
    ...[2, 3, 5].map(isWritten),
    eachItsOwn,
    slowMajority,
    manyAtOnce,
    followersRefuse,
    candidatesRefuse,
    asOftenAsAsked,
    notAnEarlierOne,
    severalOfOneClient,
    deletesOneKey,
    deletesAnyKey,
    ...[remove('y'), put('x', 'old')].map(seemsToChangeNothing),
  ]) ??
  runFollowerScenarios(stage, forWrites, [
    getsAfter([put('b', '1'), put('d', '2'), put('e', '3'), ...['a', 'c', 'f', 'b', 'b'].map((key) => remove(key))]),
    ...[unusualKeys, unusualKeys.toReversed()].map((keys) => ({
      large: getsAfter([...unusualPuts, ...keys.map((key) => remove(key))]),
    })),
  ]) ??
  runScenarios(stage, forWrites, anyRequests(randomOptions, 1)) ??
  tryAfterSnapshot(stage, forWrites, deletesAroundSnapshot);

const isWritten = (size: number): KvScenario =>
  kvScenario(size, (cluster) => {
    for (const value of ['a', 'b']) {
      hasLastIndex(cluster, cluster.puts('n1', put('x', value)));
      cluster.hasValue('n1', value);
    }
    cluster.written(cluster.ask('n1', remove('x')), true);
    cluster.hasValue('n1', undefined);
    if (size === 1) for (const write of [remove('x'), remove('y'), removeTree('')]) cluster.puts('n1', write);
  });

/** Checks that the reply contains the index of the last write in the log. */
function hasLastIndex(cluster: Cluster, asked: ClientRequest, other?: ClientRequest): void {
  const index = cluster.state(asked.node).log.findLastIndex(({ command }) => command.kind === 'write') + 1;
  const values = { ...describe(asked), write: formatRequest(asked.ask), index, reply: formatReply(asked.answers[0]) };
  if (cluster.written(asked) !== index)
    throw findOtherResult(cluster, asked, other) ?? failure('wrong-write-index', values);
}

/** Returns a mistake if the reply to `asked` names the entry of `other`, a different write that was not applied when `asked` arrived. */
function findOtherResult(cluster: Cluster, asked: ClientRequest, other?: ClientRequest): CheckFailed | undefined {
  const index = cluster.written(asked);
  const command = cluster.state(asked.node).log[index - 1]?.command;
  const otherWrite = command?.kind === 'write' && formatRequest(command.write);
  if (!other || otherWrite !== formatRequest(other.ask)) return undefined;
  return failure('result-of-other-write', { ...describe(asked), index, otherClient: other.client, otherWrite });
}

export const isEntries = ({ message }: { message: Message }): boolean =>
  message.kind === 'AppendEntries' && message.entries.length > 0;

/**
 * An entry of the previous leader has the same id as the new request, because neither client uses a session. The new
 * request must not get the result of that entry.
 */
const notAnEarlierOne = kvScenario(3, (cluster) => {
  cluster.puts('n1', put('x', 'old'));
  cluster.passes(100);
  const earlier = cluster.puts('n1', put('x', 'new'));
  cluster.sim.crash('n1');
  cluster.loses(() => true);
  cluster.elects('n2');
  cluster.delays('AppendEntriesReply');
  const asked = cluster.ask('n2', cas('x', 'newer', 1_000));
  cluster.passes(20);
  cluster.resetNetwork();
  cluster.written(asked, cluster.avoided.has('cas'));
  // Without `cas`, both writes succeed, and only the index shows whose result the client got.
  if (cluster.avoided.has('cas')) hasLastIndex(cluster, asked, earlier);
});

/** Until a majority has stored the entry, it can still be lost. */
const notBeforeCommit = kvScenario(5, (cluster) => {
  cluster.puts('n1', put('x', 'old'));
  cluster.holds((packet) => isEntries(packet) && packet.to !== 'n2', event('kv-delays-entries'));
  const asked = cluster.ask('n1', put('x', 'new'));
  // Waits so briefly that disconnected nodes do not start an election.
  cluster.passes(80);
  const [early] = asked.answers;
  const values = { ...describe(asked), write: formatRequest(asked.ask), reply: formatReply(early) };
  check(early === undefined, 'replied-before-commit', values);
  cluster.hasValue('n1', 'old');
  cluster.releases();
  cluster.written(asked, true);
});

/** A real leader waits this long for its followers. It may reply `unknown` meanwhile, because it knows nothing else. */
const slowMajority = largeScenario(2, (cluster) => {
  cluster.startsWithOldValue();
  cluster.delays('AppendEntriesReply');
  const asked = cluster.ask('n1', put('x', 'new'));
  cluster.passes(quorumTimeout);
  cluster.ask('n1', put('y', 'new'));
  checkNotConfirmed(asked);
  cluster.releases();
  cluster.passes(10);
  cluster.answered(asked);
  checkNotRefused(asked);
});

export function checkNotConfirmed(asked: ClientRequest): void {
  const written = asked.answers.find(({ kind }) => kind === 'written');
  const values = { ...describe(asked), write: formatRequest(asked.ask), reply: formatReply(written) };
  check(!written, 'replied-before-commit', values);
}

/** The write would not change the data of n1. But n1 is disconnected, so a newer leader may have other data. */
const seemsToChangeNothing = (write: Write): KvScenario =>
  kvScenario(3, (cluster) => {
    cluster.puts('n1', put('x', 'old'));
    cluster.disconnects('n1');
    checkNotConfirmed(cluster.ask('n1', write));
  });

const deletesOneKey = kvScenario(1, (cluster) => {
  for (const write of [put('x', 'a'), put('x/y', 'b'), remove('x')]) cluster.puts('n1', write);
  cluster.reads(cluster.ask('n1', get('x/y', 'stale')), 'b');
});

const deletesAnyKey = largeScenario(1, (cluster) => {
  for (const write of unusualPuts) cluster.puts('n1', write);
  for (const key of unusualKeys) {
    cluster.puts('n1', remove(key));
    cluster.reads(cluster.ask('n1', get(key, 'stale')), undefined);
  }
});

/** Several writes wait at the same time, with different results. The last three would not change the data applied so far. */
const eachItsOwn = kvScenario(3, (cluster) => {
  const index = cluster.written(cluster.puts('n1', put('x', 'old')));
  cluster.holds(isEntries, event('kv-delays-entries'));
  const requests: [ClientRequest, boolean][] = [
    [cluster.ask('n1', put('y', '1')), true],
    [cluster.ask('n1', cas('x', 'no', index + 9)), false],
    [cluster.ask('n1', cas('x', 'yes', index)), true],
    [cluster.ask('n1', cas('z', 'yes', 0)), true],
    [cluster.ask('n1', remove('x', index)), false],
    [cluster.ask('n1', remove('y')), true],
    [cluster.ask('n1', removeTree('z')), true],
    [cluster.ask('n1', put('x', 'old')), true],
  ];
  cluster.passes(20);
  cluster.releases();
  let before = 0;
  for (const [i, [each, done]] of requests.entries()) {
    before = isLater(cluster, each, before, requests[i - 1]?.[0]);
    cluster.written(each, done || cluster.avoided.has('cas'));
  }
  for (const [each] of requests)
    check(each.answers.length === 1, 'several-replies', { ...describe(each), replies: each.answers.length });
});

/** Checks that the index in the reply is higher than that of the write before. Returns it. */
function isLater(cluster: Cluster, asked: ClientRequest, before: number, other?: ClientRequest): number {
  const index = cluster.written(asked);
  if (index > before) return index;
  throw findOtherResult(cluster, asked, other) ?? failure('index-not-higher', { ...describe(asked), index, before });
}

/**
 * The HTTP API sends the writes of all its users from one address, so several of them can wait at once. The handlers run only
 * once, because the next step checks what they store about a session.
 */
const severalOfOneClient = largeScenario(3, (cluster) => {
  const requests = ['x', 'y', 'z'].map((key, i) =>
    cluster.ask('n1', put(key, 'a'), { session: null, seq: i + 1 }, 'c'),
  );
  for (const session of ['s1', 's2']) requests.push(cluster.ask('n1', put('x', 'a'), { session, seq: 1 }, 'c'));
  for (const each of requests) cluster.written(each, true);
});

const manyAtOnce = largeScenario(3, (cluster) => {
  const requests = Array.from({ length: 300 }, (_, i) => cluster.ask('n1', put('x', `${i}`)));
  for (const each of requests) cluster.written(each, true);
});

/**
 * Both writes were proposed before the first one was applied. The result of a write depends on those before it in the
 * log.
 */
const decidedWhenApplied = kvScenario(3, (cluster) => {
  const index = cluster.written(cluster.puts('n1', put('x', 'old')));
  cluster.holds(isEntries, event('kv-delays-entries'));
  const first = cluster.ask('n1', cas('x', 'first', index));
  const second = cluster.ask('n1', cas('x', 'second', index));
  const gone = cluster.ask('n1', remove('x', index));
  const unset = cluster.ask('n1', cas('y', 'first', 0));
  const set = cluster.ask('n1', cas('y', 'second', 0));
  cluster.passes(5);
  cluster.releases();
  cluster.written(first, true);
  cluster.written(second, false);
  cluster.written(gone, false);
  cluster.written(unset, true);
  cluster.written(set, false);
  cluster.passes(100);
  for (const node of cluster.sim.nodes) {
    cluster.hasValue(node, 'first');
    cluster.reads(cluster.ask(node, get('y', 'stale')), 'first');
  }
});

const followersRefuse = kvScenario(3, (cluster) => {
  cluster.passes(10);
  checkNoOwnWrite(cluster.state('n1'));
  for (const write of [put('x', 'a'), cas('x', 'a', 9), remove('x'), removeTree('x')])
    isRefused(cluster, cluster.ask('n2', write), 'n1');
});

/** Checks a new leader that has received no request. It may repeat a write of a session, because that changes nothing. */
export function checkNoOwnWrite({ me: node, log, currentTerm }: State): void {
  const writes = log.flatMap(({ term, command }) =>
    command.kind === 'write' ? { ...command, isNew: term === currentTerm } : [],
  );
  const isRetry = (id: RequestId): boolean =>
    id.session !== null && writes.some((each) => !each.isNew && isSameId(each.id, id));
  const own = writes.find(({ isNew, id }) => isNew && !isRetry(id));
  if (own) throw failure('write-without-client', { node, write: formatRequest(own.write) });
}

const candidatesRefuse = leaderlessScenario(3, (cluster) => {
  cluster.disconnects('n1');
  cluster.within(400, () => cluster.state('n1').role.kind === 'candidate');
  isRefused(cluster, cluster.ask('n1', put('x', 'a')), undefined);
});

function isRefused(cluster: Cluster, asked: ClientRequest, leader: string | undefined): void {
  const [answer] = asked.answers;
  const { me: node, role, log } = cluster.state(asked.node);
  const isRefusal = answer?.kind === 'not-leader' || answer?.kind === 'unknown';
  const reply = answer ? formatReply(answer) : null;
  check(isRefusal, 'not-refused', { ...describe(asked), role: role.kind, reply });
  const named = (answer as Extract<Answer, { kind: 'not-leader' }>).leader ?? null;
  const isRight = named === null || named === leader;
  check(isRight, 'wrong-leader-named', { ...describe(asked), found: named ?? '', expected: leader ?? null });
  const hasAppended = log.some(({ command }) => command.kind === 'write');
  check(!hasAppended, 'follower-appended', { node, role: role.kind });
}

/** For a client without a session, each request is a separate write, even if it is equal to an earlier one. */
const asOftenAsAsked = kvScenario(3, (cluster) => {
  let before = 0;
  for (const value of ['a', 'b', 'a']) before = isLater(cluster, cluster.puts('n1', put('x', value)), before);
  cluster.hasValue('n1', 'a');
  // One client may also send such writes in any order of `seq`.
  for (const seq of [2, 1]) {
    cluster.written(cluster.ask('n1', put('x', `${seq}`), { session: null, seq }, 'c'), true);
    cluster.hasValue('n1', `${seq}`);
  }
});

/** The scenarios with a `cas` or a `delete-tree`. */
export const mixedWrites: readonly KvScenario[] = [
  isWritten(1),
  eachItsOwn,
  { ...decidedWhenApplied, needsCas: true },
  followersRefuse,
  notAnEarlierOne,
];
