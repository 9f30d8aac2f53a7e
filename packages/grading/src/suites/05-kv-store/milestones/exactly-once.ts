/**
 * §8: tests that a request is applied once, even if the client gets no answer and sends it again with the same id, and the
 * leader has changed.
 */
import type { KeyValue, Write } from '@weekend/raft';
import type { MilestoneTest } from '../../../suite.ts';
import { anyLog } from '../any-log.ts';
import { anyRequests } from '../any-requests/scenarios.ts';
import { anyRetries } from '../any-retries.ts';
import { event } from '../check.ts';
import { cas, put, remove, removeTree } from '../client-requests.ts';
import { type Cluster, type KvScenario, kvScenario, largeScenario, runScenarios } from '../cluster.ts';
import { duplicateInLog } from '../dangerous-states.ts';
import { runFollowerScenarios } from '../follower.ts';
import { forWrites } from '../node.ts';
import { type ClientRequest, checkSameReplies } from '../sent-requests.ts';
import { retryAfterSnapshot, tryAfterSnapshot } from './after-snapshot.ts';
import { checkNotConfirmed, isEntries } from './answered-when-applied.ts';
import { as, lateCopy, manySessions, oldSession } from './kept-sessions.ts';

export const exactlyOnce: MilestoneTest<KeyValue> = (stage, randomOptions) =>
  runScenarios(stage, forWrites, [
    twiceInTheLog,
    sameAnswer,
    deletesNothingAgain,
    ...anyWrite.flatMap((before) =>
      anyWrite.flatMap((write) => [put('x', 'b'), remove('x')].map((other) => retriedAfter(before, write, other))),
    ),
    eachSessionCounts,
    nextWriteBehindCopy,
    anyTextIsASession,
    allHaveCrashed,
    retriedInANewTerm,
    ...anyRetries(randomOptions),
  ]) ??
  tryAfterSnapshot(stage, forWrites, retryAfterSnapshot) ??
  runFollowerScenarios(stage, forWrites, [
    ...[manySessions, oldSession, lateCopy].map((large) => ({ large })),
    ...anyLog(randomOptions, { sessions: true, trees: true }),
  ]) ??
  duplicateInLog(stage) ??
  runScenarios(stage, forWrites, anyRequests(randomOptions, 2, 'retries'));

/** Sends the same request to this node, and checks that the reply is the same as the first one. */
function isAnsweredAgain(cluster: Cluster, asked: ClientRequest, node: string): void {
  const [first] = asked.answers.splice(0);
  cluster.askAgain(asked, node);
  cluster.answered(asked);
  checkSameReplies(asked, first);
}

/** The second copy arrives before the first is committed, so the leader cannot recognize it yet. */
const twiceInTheLog = kvScenario(3, (cluster) => {
  cluster.passes(60);
  cluster.holds(isEntries, event('kv-delays-entries'));
  const first = cluster.ask('n1', put('x', 'first'), as('s1', 1));
  const second = cluster.ask('n1', put('x', 'second'), as('s2', 1));
  cluster.askAgain(first, 'n1');
  cluster.passes(5);
  cluster.releases();
  cluster.written(second, true);
  cluster.written(first, true);
  cluster.passes(100);
  cluster.hasValue('n1', 'second');
  checkSameReplies(first);
});

const sameAnswer = kvScenario(3, (cluster) => {
  const index = cluster.written(cluster.puts('n1', put('x', 'old')));
  const first = cluster.puts('n1', cas('x', 'new', index), as('s1', 1));
  isAnsweredAgain(cluster, first, 'n1');
  const gone = cluster.puts('n1', remove('x', cluster.written(first)), as('s1', 2));
  cluster.puts('n1', put('x', 'back'));
  isAnsweredAgain(cluster, gone, 'n1');
  cluster.hasValue('n1', 'back');
});

/**
 * The first request was refused because x existed. Now x is deleted, but the repeated request must still be refused.
 */
const refusedStaysRefused = kvScenario(3, (cluster) => {
  for (const seq of [1, 2]) {
    cluster.puts('n1', put('x', 'old'));
    const refused = cluster.ask('n1', cas('x', 'new', 0), as('s1', seq));
    cluster.written(refused, false);
    cluster.puts('n1', remove('x'));
    isAnsweredAgain(cluster, refused, 'n1');
    cluster.hasValue('n1', undefined);
  }
});

/** The first request found no key to delete. Now x exists, but the repeated request must not delete it. */
const deletesNothingAgain = kvScenario(3, (cluster) => {
  for (const [i, write] of [remove('x'), removeTree('x')].entries()) {
    const first = cluster.puts('n1', write, as('s1', i + 1));
    cluster.puts('n1', put('x', 'new'));
    isAnsweredAgain(cluster, first, 'n1');
    cluster.hasValue('n1', 'new');
    cluster.puts('n1', remove('x'));
  }
});

const anyWrite = [put('x', 'a'), put('x', ''), remove('x')];

/** A retry must not undo the `other` write, whatever the first attempt has found or changed. */
const retriedAfter = (before: Write, write: Write, other: Write): KvScenario =>
  largeScenario(1, (cluster) => {
    cluster.puts('n1', before);
    const first = cluster.puts('n1', write, as('s1', 1));
    cluster.puts('n1', other, as('s2', 1));
    isAnsweredAgain(cluster, first, 'n1');
    cluster.hasValue('n1', other.kind === 'put' ? other.value : undefined);
  });

/** A late copy still waits in the log when the client, which already has its reply, sends its next write. */
const nextWriteBehindCopy = kvScenario(3, (cluster) => {
  cluster.askAgain(cluster.puts('n1', put('x', 'first'), as('s1', 1)), 'n1');
  cluster.puts('n1', put('x', 'second'), as('s1', 2));
  cluster.hasValue('n1', 'second');
});

/** Two sessions can use the same number for different writes. */
const eachSessionCounts = kvScenario(3, (cluster) => {
  const rows = [
    ['s1', 1],
    ['s2', 1],
    ['s1', 2],
    ['s3', 1],
    ['s2', 2],
    ['s1', 3],
    ...[4, 5, 6, 7, 8, 9, 10].map((seq) => ['s1', seq] as const),
  ] as const;
  for (const [session, seq] of rows) {
    cluster.puts('n1', put('x', `${seq} of ${session}`), as(session, seq));
    cluster.hasValue('n1', `${seq} of ${session}`);
  }
  // These two ids are equal if the name and the number are joined.
  for (const each of [as('s1', 11), as('s11', 1)].map((id) => cluster.ask('n1', put('x', `of ${id.session}`), id)))
    cluster.written(each, true);
  cluster.hasValue('n1', 'of s11');
});

const anyTextIsASession = kvScenario(1, (cluster) => {
  for (const session of ['', '__proto__', 'constructor', 'null', '1', '0', 'a/b', 'a', 'A']) {
    const first = cluster.puts('n1', put('x', session), as(session, 1));
    cluster.hasValue('n1', session);
    cluster.puts('n1', put('x', 'second'));
    isAnsweredAgain(cluster, first, 'n1');
    cluster.hasValue('n1', 'second');
  }
});

/** After the restart only the log is left, and the state machine is rebuilt from it. */
const allHaveCrashed = kvScenario(3, (cluster) => {
  const first = cluster.puts('n1', put('x', 'first'), as('s1', 1));
  cluster.puts('n1', put('x', 'second'), as('s2', 1));
  cluster.passes(100);
  for (const node of cluster.sim.nodes) cluster.sim.crash(node);
  for (const node of cluster.sim.nodes) cluster.restarts(node);
  cluster.elects('n3');
  cluster.puts('n3', put('y', 'third'), as('s3', 1));
  isAnsweredAgain(cluster, first, 'n3');
  cluster.hasValue('n3', 'second');
});

/** The new leader finds the write in its log, but only two of five nodes store it. */
const retriedInANewTerm = kvScenario(5, (cluster) => {
  cluster.passes(10);
  cluster.holds((packet) => isEntries(packet) && packet.to !== 'n2', event('kv-delays-entries'));
  const asked = cluster.ask('n1', put('x', 'a'), { session: 's1', seq: 1 });
  cluster.passes(10);
  cluster.restartsLeader();
  cluster.askAgain(asked, 'n1');
  cluster.passes(10);
  checkNotConfirmed(asked);
});

/** The scenarios with a `cas` or a `delete-tree`. */
export const mixedRetries: readonly KvScenario[] = [
  sameAnswer,
  { ...refusedStaysRefused, needsCas: true },
  deletesNothingAgain,
];
