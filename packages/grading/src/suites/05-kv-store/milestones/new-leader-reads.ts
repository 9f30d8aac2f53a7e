/** §8: tests that a leader answers no read from outdated data, neither after it was replaced nor right after its election. */
import { electionTimeout, type KeyValue, quorumTimeout, type Read, type ReadMode } from '@weekend/raft';
import type { MilestoneTest } from '../../../suite.ts';
import { anyRequests } from '../any-requests/scenarios.ts';
import { get, list, put, remove } from '../client-requests.ts';
import {
  type Cluster,
  type KvScenario,
  kvScenario,
  largeScenario,
  leaderlessScenario,
  runScenarios,
} from '../cluster.ts';
import { newlyElected } from '../dangerous-states.ts';
import { runFollowerScenarios } from '../follower.ts';
import { forNewLeaders } from '../node.ts';
import { deletesAroundSnapshot, putsAroundSnapshot, tryAfterSnapshot } from './after-snapshot.ts';
import { checkNoOwnWrite } from './answered-when-applied.ts';
import { lateRepliesCome, replaced } from './replaced-leader.ts';
import { getsAfter, unusualPairs, unusualPuts } from './stored-keys.ts';

export const newLeaderReads: MilestoneTest<KeyValue> = (stage, randomOptions) =>
  runScenarios(stage, forNewLeaders, [
    disconnectedLeader,
    ...modes.map(emptyLeader),
    ...modes.map(outdatedFollower),
    restartedLeader,
    { ...replacedAtOnce, isLarge: true },
    ...modes.flatMap((mode) => [
      notBeforeItKnows(mode, get('x', mode)),
      thoughNobodyWrites(mode),
      leasesAreNotInherited(mode),
    ]),
    readsAnyPair,
    readsTwoKeys,
    ...modes.map(restartedAlone),
  ]) ??
  tryAfterSnapshot(stage, forNewLeaders, [...putsAroundSnapshot, ...deletesAroundSnapshot], { modes }) ??
  runFollowerScenarios(stage, forNewLeaders, [noOpsChangeNothing, { large: getsAfter([...unusualPuts, 'no-op']) }]) ??
  newlyElected(stage) ??
  runScenarios(stage, forNewLeaders, anyRequests(randomOptions, 2, 'reads'));

/** This step adds the code for no-ops to `apply`. It must leave the keys as they are. */
const noOpsChangeNothing = getsAfter([
  'no-op',
  ...[put('x', 'a'), put('y', 'b'), put('x', 'c'), remove('y')].flatMap((write) => [write, 'no-op'] as const),
]);

const modes: readonly ReadMode[] = ['consistent', 'default'];

/** n1 has committed entries of its own term, and does not know that n2 has replaced it. The client repeats its read. */
const disconnectedLeader = kvScenario(3, (cluster) => {
  cluster.startsWithOldValue();
  replaced(cluster, ['n1']);
  const request = cluster.ask('n1', get('x', 'consistent'));
  cluster.passes(120);
  cluster.askAgain(request, 'n1');
  cluster.isFresh(request, 'new');
});

/** n1 commits its first entry through late replies, which show nothing about a later read. Neither does a long wait. */
const replacedAtOnce = leaderlessScenario(3, (cluster) => {
  cluster.delays('AppendEntriesReply');
  cluster.elects('n1');
  cluster.passes(5);
  replaced(cluster, ['n1']);
  const request = cluster.ask('n1', get('x', 'consistent'));
  lateRepliesCome(cluster, 'AppendEntriesReply');
  cluster.passes(quorumTimeout);
  cluster.ask('n1', get('x', 'consistent'));
  cluster.isFresh(request, 'new');
});

/** A reply without a value can be outdated too. A lease has ended long before the default read. */
const emptyLeader = (mode: ReadMode): KvScenario =>
  kvScenario(3, (cluster) => {
    cluster.passes(10);
    replaced(cluster, ['n1']);
    if (mode === 'default') cluster.passes(electionTimeout.max);
    const request = cluster.ask('n1', get('x', mode));
    cluster.passes(20);
    cluster.isFresh(request, 'new');
  });

/** n3 receives a read as a follower, and another one after it has lost contact and started an election. */
const outdatedFollower = (mode: ReadMode): KvScenario =>
  kvScenario(3, (cluster) => {
    cluster.startsWithOldValue();
    cluster.delays('AppendEntries', 'to', 'n3');
    cluster.puts('n1', put('x', 'new'));
    const request = cluster.ask('n3', get('x', mode));
    cluster.passes(20);
    cluster.isFresh(request, 'new');
    cluster.disconnects('n3');
    cluster.passes(electionTimeout.max);
    cluster.isFresh(cluster.ask('n3', get('x', mode)), 'new');
  });

/** The HTTP API sends the reads of all its users from one address. */
const readsTwoKeys = kvScenario(3, (cluster) => {
  cluster.startsWithOldValue();
  const reads = ['x', 'y'].map((key, i) =>
    cluster.ask('n1', get(key, 'consistent'), { session: null, seq: i + 1 }, 'c'),
  );
  for (const [i, read] of reads.entries()) cluster.reads(read, ['old', undefined][i]);
});

const readsAnyPair = largeScenario(1, (cluster) => {
  for (const write of unusualPuts) cluster.puts('n1', write);
  for (const mode of modes)
    for (const { key, value } of unusualPairs) cluster.reads(cluster.ask('n1', get(key, mode)), value);
});

/** After its restart, n1 does not know which entries are committed. It must not execute the write without a session again. */
const restartedLeader = kvScenario(3, (cluster) => {
  cluster.startsWithOldValue();
  cluster.puts('n1', put('x', 'new'), { session: 's1', seq: 1 });
  cluster.restartsLeader();
  checkNoOwnWrite(cluster.state('n1'));
  comesToKnow(cluster, 'n1', 'consistent', 'new');
});

/** The only node of a cluster also starts with an empty store, and is not the leader at first. */
const restartedAlone = (mode: ReadMode): KvScenario =>
  kvScenario(1, (cluster) => {
    cluster.startsWithOldValue();
    cluster.sim.crash('n1');
    cluster.restarts('n1');
    cluster.isFresh(cluster.ask('n1', get('x', mode)), 'old');
    cluster.elects('n1');
    comesToKnow(cluster, 'n1', mode, 'old');
  });

/** n1 has committed x=new and replied to its client. n2 has the entry but does not know that it is committed. */
const notBeforeItKnows = (mode: ReadMode, ask: Read): KvScenario =>
  kvScenario(3, (cluster) => {
    cluster.puts('n1', put('x', 'old'));
    cluster.passes(100);
    cluster.puts('n1', put('x', 'new'));
    cluster.sim.crash('n1');
    cluster.loses(() => true);
    cluster.elects('n2');
    cluster.loses(({ message }) => message.kind === 'AppendEntries');
    cluster.delays('AppendEntriesReply');
    const request = cluster.ask('n2', ask);
    cluster.passes(100);
    cluster.isFresh(request, 'new');
    // A majority has confirmed n2 by now, but a lease does not show which entries are committed.
    cluster.isFresh(cluster.ask('n2', ask), 'new');
    cluster.resetNetwork();
    cluster.within(500, () => request.answers.length > 0);
    cluster.isFresh(request, 'new');
    comesToKnow(cluster, 'n2', mode, 'new');
  });

/** A new leader may refuse reads at first, but must answer them after a while, even if no client writes. */
const thoughNobodyWrites = (mode: ReadMode): KvScenario =>
  kvScenario(3, (cluster) => {
    cluster.puts('n1', put('x', 'new'));
    cluster.passes(100);
    // The second time, n3 has lost its `commitIndex`, and its log can end with the no-op of an older term.
    for (const leader of ['n1', 'n3']) {
      cluster.sim.crash(leader);
      if (leader === 'n3') cluster.restarts(leader);
      cluster.elects('n3');
      comesToKnow(cluster, 'n3', mode, 'new');
    }
  });

/** n1 had a lease before it was replaced. It is the leader again, but the other leader has written in between. */
const leasesAreNotInherited = (mode: ReadMode): KvScenario =>
  kvScenario(3, (cluster) => {
    cluster.puts('n1', put('x', 'old'));
    cluster.reads(cluster.ask('n1', get('x', mode)), 'old');
    cluster.elects('n2');
    cluster.puts('n2', put('x', 'new'));
    cluster.passes(5);
    cluster.elects('n1');
    cluster.delays('AppendEntriesReply');
    const request = cluster.ask('n1', get('x', mode));
    cluster.passes(20);
    cluster.isFresh(request, 'new');
    cluster.resetNetwork();
    comesToKnow(cluster, 'n1', mode, 'new');
  });

function comesToKnow(cluster: Cluster, node: string, mode: ReadMode, value: string): void {
  for (let attempt = 0; attempt < 10; attempt++) {
    const request = cluster.ask(node, get('x', mode));
    const answer = cluster.answered(request);
    cluster.isFresh(request, value);
    if (answer.kind === 'read') return;
    cluster.passes(50);
  }
  cluster.reads(cluster.ask(node, get('x', mode)), value);
}

export const listsOfNewLeader: readonly KvScenario[] = modes.map((mode) => notBeforeItKnows(mode, list('x', mode)));
