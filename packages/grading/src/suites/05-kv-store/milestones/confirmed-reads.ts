/** §8: tests that a consistent read is answered by a leader that a majority has confirmed after the read arrived. */

import type { Address } from '@weekend/protocol';
import type { KeyValue, Message, Read, ReadMode, Write } from '@weekend/raft';
import { electionTimeout, heartbeatInterval } from '@weekend/raft';
import type { MilestoneTest } from '../../../suite.ts';
import { names } from '../../raft/messages.ts';
import { check, event, failure } from '../check.ts';
import { get, list, put, remove } from '../client-requests.ts';
import { type KvScenario, kvScenario, largeScenario, type MessageFilter, runScenarios } from '../cluster.ts';
import { outdatedLeader } from '../dangerous-states.ts';
import { forReads } from '../node.ts';
import { type ClientRequest, describe, noReply } from '../sent-requests.ts';
import { growsFromOneNode } from './changing-members.ts';
import { ignoresLateReplies, replaced } from './replaced-leader.ts';
import { checkLeaderFields, readsStale } from './stale-reads.ts';

export const confirmedReads: MilestoneTest<KeyValue> = (stage) =>
  runScenarios(stage, forReads, [
    ...[1, 2, 3, 4, 5].map(isAnswered),
    ...[1, 3].map(roundAfterRound),
    ...[0, 100].map(askedAgainWhenLost),
    oneAfterAnother,
    leadsAgain,
    whileOthersWrite,
    // Odd sizes come first, because the other nodes can then elect a leader.
    ...[3, 5, 2, 4, 6, 7, 9, 11].map((size) => withoutMajority(size, 'consistent')),
    farAway,
    manyAtOnce,
    severalOfOneClient,
    followerBehind('consistent'),
    cameTooLateForThatRound(get('x', 'consistent'), 'ConfirmLeaderReply'),
    cameTooLateForThatRound(get('x', 'consistent'), 'AppendEntriesReply'),
    cameTooLateForThatRound(get('x', 'consistent'), 'AppendEntriesReply', 'c2'),
    cameTooLateForThatRound(put('y', 'a'), 'AppendEntriesReply'),
    ...[1, 2, 8, 300].map((reads) => answersToAnOlderQuestion(reads, get('x', 'consistent'))),
    oneOldAnswerAndOneNew,
    ...[true, false].map(answersToAFirstAttempt),
    answersOfAnOlderTerm,
    onlyTheQuestionsGetThrough,
    aCandidateKnowsBetter,
    growsFromOneNode('consistent'),
    ...[put('x', 'own'), remove('x')].map(readsItsOwnKey),
  ]) ?? outdatedLeader(stage);

const isAnswered = (size: number): KvScenario =>
  kvScenario(size, (cluster) => {
    // Waits before the read, because a new leader may refuse reads at first.
    cluster.passes(60);
    cluster.reads(cluster.ask('n1', get('x', 'consistent')), undefined);
    cluster.puts('n1', put('x', 'a'));
    cluster.reads(cluster.ask('n1', get('x', 'consistent')), 'a');
    cluster.puts('n1', put('x', 'b'));
    const down = names(size).slice(1 + Math.floor(size / 2));
    for (const node of down) cluster.sim.crash(node);
    const request = [get('x', 'consistent'), list('x', 'consistent'), get('x', 'consistent')] as const;
    for (const each of request.map((ask) => cluster.ask('n1', ask))) {
      cluster.reads(each, 'b');
      checkLeaderFields(each);
    }
  });

/** Reads must still work after many rounds of confirmation. */
const roundAfterRound = (size: number): KvScenario =>
  largeScenario(size, (cluster) => {
    cluster.passes(60);
    for (let round = 1; round <= 40; round++) {
      cluster.puts('n1', put('x', `${round}`));
      cluster.reads(cluster.ask('n1', get('x', 'consistent')), `${round}`);
    }
  });

/** Only heartbeats are delivered for a while, so the leader must repeat its round. Later reads must not delay this. */
const askedAgainWhenLost = (laterReads: number): KvScenario =>
  largeScenario(3, (cluster) => {
    cluster.puts('n1', put('x', 'a'));
    const request = cluster.ask('n1', get('x', 'consistent'));
    cluster.holds(() => false, event('kv-only-heartbeats'));
    for (let ms = 0; ms < 60; ms++) {
      cluster.loses(({ message }) => isEmpty(message) === false);
      cluster.passes(1);
    }
    for (let reads = 1; reads <= laterReads && request.answers.length === 0; reads++) {
      check(reads < laterReads, 'later-reads-delay-earlier', { reads });
      cluster.ask('n1', get('x', 'consistent'));
      cluster.passes(5);
    }
    cluster.reads(request, 'a');
  });

const isEmpty = (message: Message): boolean => message.kind === 'AppendEntries' && message.entries.length === 0;

/** A round that was not finished when the node lost its leadership must not block reads when it is the leader again. */
const leadsAgain = kvScenario(3, (cluster) => {
  cluster.startsWithOldValue();
  cluster.disconnects('n1');
  cluster.ask('n1', get('x', 'consistent'));
  cluster.passes(20);
  cluster.elects('n2');
  cluster.resetNetwork();
  cluster.within(500, () => !cluster.leads('n1'));
  cluster.passes(60);
  cluster.elects('n1');
  cluster.puts('n1', put('x', 'new'));
  cluster.reads(cluster.ask('n1', get('x', 'consistent')), 'new');
});

/** Reads that arrive during a round of confirmation wait for the next round, which the leader must start. */
const oneAfterAnother = largeScenario(3, (cluster) => {
  cluster.puts('n1', put('x', 'a'));
  const requests = Array.from({ length: 200 }, (_, i) => {
    const each = cluster.ask('n1', get('x', 'consistent'));
    if (i % 2 === 1) cluster.passes(1);
    return each;
  });
  const first = requests[0] as ClientRequest;
  check(first.answers.length > 0, 'later-reads-delay-earlier', { reads: requests.length });
  for (const each of requests) cluster.reads(each, 'a');
});

/** A write arrives every millisecond, so the log always contains entries that are not applied yet. */
const whileOthersWrite = largeScenario(3, (cluster) => {
  cluster.startsWithOldValue();
  const request = cluster.ask('n1', get('x', 'consistent'));
  for (let ms = 0; request.answers.length === 0; ms++) {
    if (ms === 500) throw noReply(request, ms);
    cluster.ask('n1', put('y', `${ms}`));
    cluster.passes(1);
  }
});

/** The leader reaches one node too few, and every message arrives twice. An earlier read was confirmed by all nodes. */
export const withoutMajority = (size: number, mode: ReadMode): KvScenario =>
  largeScenario(size, (cluster) => {
    cluster.startsWithOldValue();
    cluster.reads(cluster.ask('n1', get('x', mode)), 'old');
    const reached = Math.floor(size / 2);
    cluster.disconnects(...names(reached));
    cluster.duplicates();
    if (mode === 'default') cluster.passes(electionTimeout.min + 2);
    for (const ask of [get('x', mode), list('x', mode)]) {
      const request = cluster.ask('n1', ask);
      readsStale(cluster, 'n1', 'old');
      const isAnswered = cluster.within(2 * heartbeatInterval + 5, () =>
        request.answers.some(({ kind }) => kind === 'read'),
      );
      check(!isAnswered, 'read-without-majority', { ...describe(request), reached, size });
    }
  });

/** The client that made the last write on the old leader must also see the write of the new leader. */
const readsItsOwnKey = (write: Write): KvScenario =>
  largeScenario(3, (cluster) => {
    cluster.startsWithOldValue();
    const { client } = cluster.puts('n1', write, { session: 's1', seq: 1 });
    replaced(cluster, ['n1']);
    const reads = [null, 's1'].map((session) => cluster.ask('n1', get('x', 'consistent'), { session, seq: 2 }, client));
    cluster.passes(5);
    for (const read of reads) cluster.isFresh(read, 'new');
  });

/** Each reply takes longer than the interval at which the leader repeats its request. */
const farAway = kvScenario(3, (cluster) => {
  cluster.startsWithOldValue();
  cluster.delays('ConfirmLeaderReply');
  const request = cluster.ask('n1', get('x', 'consistent'));
  for (let trip = 0; trip < 10 && request.answers.length === 0; trip++) {
    const late = cluster.sim.packets.filter(isConfirmReply);
    cluster.passes(heartbeatInterval + 10);
    for (const packet of late) cluster.sim.deliver(packet);
  }
  cluster.reads(request, 'old');
});

/** Many reads share one or two requests for confirmation per peer. */
const manyAtOnce = largeScenario(3, (cluster) => {
  cluster.startsWithOldValue();
  cluster.delays('ConfirmLeader');
  const requests = Array.from({ length: 300 }, () => cluster.ask('n1', get('x', 'consistent')));
  const early = requests.find(({ answers }) => answers.some(({ kind }) => kind === 'read'));
  if (early)
    throw failure('read-without-majority', { ...describe(early), reached: 1, size: 3, reads: requests.length });
  cluster.passes(2);
  const questions = cluster.sim.packets.filter(({ message }) => message.kind === 'ConfirmLeader').length;
  check(questions < requests.length, 'question-for-each-read', { reads: requests.length, questions });
  cluster.releases();
  for (const each of requests) cluster.reads(each, 'old');
});

/** Different reads wait for the same round. Each reply contains the id and the result of its own request. */
const severalOfOneClient = kvScenario(3, (cluster) => {
  cluster.startsWithOldValue();
  cluster.puts('n1', put('ya', 'a'));
  const asks = ['x', 'y', 'z'].flatMap((key) => [get(key, 'consistent'), list(key, 'consistent')]);
  const requests = asks.map((ask, i) => cluster.ask('n1', ask, { session: null, seq: i + 1 }, 'c'));
  const listed = cluster.avoided.has('list') ? undefined : 'a';
  for (const [i, each] of requests.entries()) cluster.reads(each, ['old', 'old', undefined, listed][i]);
});

/** A follower or a candidate may refuse or ask the leader, but must not reply from its own data. */
export const followerBehind = (mode: ReadMode): KvScenario =>
  kvScenario(3, (cluster) => {
    cluster.startsWithOldValue();
    cluster.reads(cluster.ask('n1', get('x', mode)), 'old');
    cluster.delays('AppendEntries', 'to', 'n3');
    cluster.puts('n1', put('x', 'new'));
    const requests = [get('x', mode), list('x', mode)].map((read) => cluster.ask('n3', read));
    cluster.passes(50);
    cluster.sim.fire('n3', 'election');
    requests.push(cluster.ask('n3', get('x', mode)));
    cluster.resetNetwork();
    for (const request of requests) cluster.refusesOrReads(request, 'new');
  });

const isOfRound = ({ kind }: Message): boolean => kind.startsWith('ConfirmLeader');

const isConfirmReply = ({ message }: { message: Message }): boolean => message.kind === 'ConfirmLeaderReply';

/**
 * n1 starts a round of confirmation. Then another leader is elected and writes, and a second read arrives at n1. The
 * round is too old to confirm this read. If reads go through the log, the replies to an entry are the round.
 * `client`: sends both requests, as the HTTP server of a real node does for its users.
 */
const cameTooLateForThatRound = (first: Read | Write, kind: Message['kind'], client?: Address): KvScenario =>
  kvScenario(3, (cluster) => {
    cluster.startsWithOldValue();
    cluster.delays(kind);
    cluster.ask('n1', first, undefined, client);
    cluster.passes(5);
    replaced(cluster, ['n1'], ({ to, message }) => to === 'n1' && message.kind === kind);
    const id = { session: null, seq: client ? 2 : 1 };
    ignoresLateReplies(cluster, cluster.ask('n1', get('x', 'consistent'), id, client), 3, kind);
  });

/**
 * The leader needs only one of the two replies to a request for confirmation. The other reply arrives after the next request, and
 * must not count for it.
 */
const answersToAnOlderQuestion = (reads: number, ask: Read): KvScenario =>
  (reads > 100 ? largeScenario : kvScenario)(3, (cluster) => {
    cluster.startsWithOldValue();
    const late = (packet: { from: Address; message: Message }) => isConfirmReply(packet) && packet.from === 'n3';
    cluster.delays('ConfirmLeaderReply', 'from', 'n3');
    for (let read = 0; read < reads; read++) cluster.reads(cluster.ask('n1', ask), 'old');
    replaced(cluster, ['n1'], late);
    ignoresLateReplies(cluster, cluster.ask('n1', ask), 5);
  });

/** A client repeats its read after the read of another client. The late replies to its first attempt must not confirm that one. */
const answersToAFirstAttempt = (hasSession: boolean): KvScenario =>
  kvScenario(3, (cluster) => {
    cluster.startsWithOldValue();
    cluster.delays('ConfirmLeaderReply');
    const repeated = cluster.ask('n1', get('x', 'consistent'), { session: hasSession ? 's1' : null, seq: 1 });
    cluster.passes(5);
    replaced(cluster, ['n1'], isConfirmReply);
    const request = cluster.ask('n1', get('x', 'consistent'));
    cluster.askAgain(repeated, 'n1');
    ignoresLateReplies(cluster, request, 3);
  });

/**
 * In a cluster of five, one reply belongs to an older round and one to the current round. Together with n1 itself, this
 * would look like a majority.
 */
const oneOldAnswerAndOneNew = kvScenario(5, (cluster) => {
  cluster.startsWithOldValue();
  const late = (packet: { from: Address; message: Message }) => isConfirmReply(packet) && packet.from === 'n5';
  cluster.delays('ConfirmLeaderReply', 'from', 'n5');
  cluster.reads(cluster.ask('n1', get('x', 'consistent')), 'old');
  const answers = cluster.sim.packets.filter(late);
  replaced(cluster, ['n1', 'n2'], late);
  const request = cluster.ask('n1', get('x', 'consistent'));
  // Waits until the request is on its way, but not until a reply to it arrives.
  cluster.passes(1);
  for (const packet of answers) cluster.sim.deliver(packet);
  cluster.passes(120);
  cluster.isFresh(request, 'new');
});

/** n1 received a read, crashed and is the leader again. It may have started to count its rounds from 1 again. */
const answersOfAnOlderTerm = kvScenario(3, (cluster) => {
  cluster.startsWithOldValue();
  cluster.delays('ConfirmLeaderReply');
  cluster.ask('n1', get('x', 'consistent'));
  cluster.passes(5);
  cluster.restartsLeader();
  cluster.puts('n1', put('y', 'a'));
  cluster.passes(60);
  replaced(cluster, ['n1'], isConfirmReply);
  ignoresLateReplies(cluster, cluster.ask('n1', get('x', 'consistent')), 5);
});

/** Only the rounds of the outdated leader reach the other nodes. They know a newer term, so they must not confirm it. */
const onlyTheQuestionsGetThrough = kvScenario(3, (cluster) => {
  cluster.startsWithOldValue();
  replaced(cluster, ['n1']);
  const request = cluster.ask('n1', get('x', 'consistent'));
  const isHeld: MessageFilter = ({ from, to, message }) => [from, to].includes('n1') && !isOfRound(message);
  cluster.holds(isHeld, event('kv-only-rounds', { nodes: 'n2, n3' }));
  cluster.passes(120);
  cluster.isFresh(request, 'new');
});

/** As before, but only n3 receives the request, while it tries to win an election. */
const aCandidateKnowsBetter = kvScenario(3, (cluster) => {
  cluster.startsWithOldValue();
  replaced(cluster, ['n1']);
  cluster.passes(60);
  const isHeld: MessageFilter = ({ from, to, message }) => [from, to].includes('n2') || !isOfRound(message);
  cluster.holds(isHeld, event('kv-only-rounds', { nodes: 'n3' }));
  cluster.sim.fire('n3', 'election');
  const request = cluster.ask('n1', get('x', 'consistent'));
  cluster.passes(120);
  cluster.isFresh(request, 'new');
});

/** The scenarios with a list. */
export const confirmedLists: readonly KvScenario[] = [
  ...[1, 3].map(isAnswered),
  ...[3, 4].map((size) => withoutMajority(size, 'consistent')),
  severalOfOneClient,
  followerBehind('consistent'),
  answersToAnOlderQuestion(1, list('x', 'consistent')),
];
