/** §8: a client whose leader loses its leadership is informed, and never gets the result of another command. */
import { electionTimeout, type KeyValue, lastIndex } from '@weekend/raft';
import type { MilestoneTest } from '../../../suite.ts';
import { check, event } from '../check.ts';
import { formatReply, formatRequest, get, list, put, remove } from '../client-requests.ts';
import { type Cluster, type KvScenario, kvScenario, largeScenario, runScenarios } from '../cluster.ts';
import { overwritten } from '../dangerous-states.ts';
import { forSteppingDown } from '../node.ts';
import { type ClientRequest, checkNotRefused, describe, describeFirstReply } from '../sent-requests.ts';
import { removesItself } from './changing-members.ts';

export const leadershipLost: MilestoneTest<KeyValue> = (stage) =>
  runScenarios(stage, forSteppingDown, [
    anotherStandsThere,
    neverStandsThere,
    ...[true, false].map(mayYetBeDone),
    isNotPassedOn,
    leadsAgain,
    readsToo,
    refusedRead,
    severalOfOneClient,
    ...[true, false].flatMap((isInherited) =>
      [true, false].map((isSameTerm) => allKindsWait({ isInherited, isSameTerm })),
    ),
    removesItself,
  ]) ?? overwritten(stage);

/**
 * The old leader n1 has written three entries that no other node stores. At the index of the third one, the new leader
 * n2 has another command. The first two do not matter, because a new leader may first append an entry of its own.
 */
const anotherStandsThere = kvScenario(3, (cluster) => {
  const lost = lastOf(writesAlone(cluster, 3));
  cluster.elects('n2');
  const { log } = cluster.state('n1');
  // A wrong file may reply without a new entry, so the number of writes has a limit.
  for (let left = lastIndex(log); left > 0 && lastIndex(cluster.state('n2').log) < lastIndex(log); left--)
    cluster.puts('n2', put('x', 'B'));
  cluster.resetNetwork();
  checkAnswered(cluster, lost);
});

/** The old leader receives no message that shows whether its entry was committed. */
const neverStandsThere = largeScenario(3, (cluster) => {
  const lost = writesAlone(cluster, 100);
  cluster.elects('n2');
  cluster.resetNetwork();
  checkAnswered(cluster, ...lost);
});

/**
 * The new leader has the entry too, and it will be committed. So the reply "not-leader", which means that nothing was
 * done, would be wrong.
 */
const mayYetBeDone = (hasCommitted: boolean): KvScenario =>
  kvScenario(3, (cluster) => {
    const request = inheritsWrite(cluster, hasCommitted);
    cluster.resetNetwork();
    cluster.answered(request);
    cluster.puts('n2', put('y', 'B'));
    cluster.hasValue('n2', 'A');
    checkNotRefused(request);
  });

/**
 * Each kind of request waits when n1 steps down. The reads arrive after the end of a lease. `isInherited`: whether the next leader has
 * the writes. `isSameTerm`: whether n1 steps down before it learns of that leader.
 */
const allKindsWait = ({ isInherited, isSameTerm }: Record<'isInherited' | 'isSameTerm', boolean>): KvScenario =>
  largeScenario(3, (cluster) => {
    cluster.startsWithOldValue();
    if (isInherited) cluster.delays('AppendEntriesReply');
    else cluster.disconnects('n1');
    const writes = [put('x', 'old'), remove('y'), put('x', 'A'), remove('x')].flatMap((write, i) => [
      cluster.ask('n1', write),
      cluster.ask('n1', write, { session: `s${i + 1}`, seq: 1 }),
    ]);
    cluster.passes(10);
    cluster.disconnects('n1');
    cluster.loses(() => true);
    cluster.elects('n2');
    for (const _each of writes) cluster.puts('n2', put('x', 'new'));
    cluster.passes(electionTimeout.max);
    const reads = [get('x', 'consistent'), get('x', 'default')].map((read) => cluster.ask('n1', read));
    if (isSameTerm) cluster.stepsDown('n1');
    cluster.resetNetwork();
    for (const each of [...writes, ...reads]) cluster.answered(each, 1000);
    if (isInherited) writes.forEach(checkNotRefused);
    else checkAnswered(cluster, ...writes);
    for (const each of reads) cluster.isFresh(each, 'new');
  });

/** The write has no session. If the old leader passes it on to the new one, it is executed twice. */
const isNotPassedOn = kvScenario(3, (cluster) => {
  const request = inheritsWrite(cluster);
  cluster.puts('n2', put('x', 'B'));
  cluster.resetNetwork();
  cluster.answered(request);
  cluster.passes(60);
  cluster.hasValue('n2', 'B');
});

/** Elects n2, whose log contains the write x=A. The disconnected n1 does not know that its followers have stored it. */
function inheritsWrite(cluster: Cluster, hasCommitted = true): ClientRequest {
  if (hasCommitted) cluster.startsWithOldValue();
  cluster.holds(({ from }) => from !== 'n1', event('kv-delays', { kind: '`AppendEntriesReply`' }));
  const request = cluster.ask('n1', put('x', 'A'));
  cluster.passes(10);
  cluster.disconnects('n1');
  cluster.loses(({ from }) => from !== 'n1');
  cluster.elects('n2');
  return request;
}

/**
 * The node loses its leadership and is elected again, before another entry is written at the index of the lost write.
 */
const leadsAgain = kvScenario(3, (cluster) => {
  const lost = lastOf(writesAlone(cluster, 4));
  cluster.elects('n2');
  cluster.resetNetwork();
  cluster.within(500, () => !cluster.leads('n1'));
  cluster.passes(150);
  cluster.elects('n1');
  for (let i = 0; i < 3; i++) cluster.puts('n1', put('x', 'B'));
  checkAnswered(cluster, lost);
});

/**
 * The reads were waiting when the node lost its leadership. They must get a reply, which can be a refusal. Those of
 * c2 may return the old value, but not the last one, which arrived after the new value was written.
 */
export const readsToo: KvScenario = kvScenario(3, (cluster) => {
  cluster.startsWithOldValue();
  cluster.disconnects('n1');
  const earlier = [get('x', 'consistent'), list('x', 'consistent'), get('x', 'default')].map((read, i) =>
    cluster.ask('n1', read, { session: null, seq: i + 1 }, 'c2'),
  );
  cluster.passes(20);
  cluster.elects('n2');
  cluster.puts('n2', put('x', 'new'));
  const last = cluster.ask('n1', get('x', 'consistent'));
  cluster.passes(5);
  cluster.resetNetwork();
  for (const each of [...earlier, last]) cluster.answered(each);
  cluster.isFresh(last, 'new');
});

/** The reply that refuses a read can be lost. So a second reply, while the old leader catches up, must not have the old value. */
const refusedRead = kvScenario(3, (cluster) => {
  cluster.startsWithOldValue();
  cluster.disconnects('n1');
  cluster.elects('n2');
  cluster.puts('n2', put('x', 'new'));
  const read = cluster.ask('n1', get('x', 'consistent'));
  cluster.passes(5);
  cluster.resetNetwork();
  cluster.answered(read);
  cluster.passes(200);
  cluster.isFresh(read, 'new');
});

/** The HTTP API sends the writes of all its users from one address. */
const severalOfOneClient = kvScenario(3, (cluster) => {
  cluster.passes(10);
  cluster.disconnects('n1');
  const lost = [1, 2].map((seq) => cluster.ask('n1', put('x', 'A'), { session: null, seq }, 'c'));
  cluster.elects('n2');
  cluster.resetNetwork();
  for (const each of lost) cluster.answered(each, 1000);
});

/** Disconnects a leader, then sends it `count` writes. */
function writesAlone(cluster: Cluster, count: number): readonly ClientRequest[] {
  cluster.startsWithOldValue();
  cluster.disconnects('n1');
  const requests = Array.from({ length: count }, () => cluster.ask('n1', put('x', 'A')));
  cluster.passes(10);
  return requests;
}

const lastOf = (requests: readonly ClientRequest[]): ClientRequest => requests.at(-1) as ClientRequest;

function checkAnswered(cluster: Cluster, ...lost: readonly ClientRequest[]): void {
  for (const each of lost) cluster.answered(each, 1000);
  cluster.passes(200);
  for (const each of lost)
    for (const answer of each.answers) {
      const values = { ...describe(each), write: formatRequest(each.ask), reply: formatReply(answer) };
      check(answer.kind !== 'written', 'lost-write-confirmed', { ...values, ...describeFirstReply(each, 'written') });
      check(answer.kind !== 'expired', 'wrong-reply', { ...values, expected: 'unknown' });
    }
}
