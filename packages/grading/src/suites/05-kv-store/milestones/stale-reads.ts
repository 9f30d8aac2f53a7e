/** Tests Consul's `stale` reads: every node replies, with or without a leader, and reports how old its data can be. */
import type { Address } from '@weekend/protocol';
import { type Answer, heartbeatInterval, type KeyValue } from '@weekend/raft';
import { longSleep } from '../../../long-sleep.ts';
import type { MilestoneTest } from '../../../suite.ts';
import { check } from '../check.ts';
import { get, put } from '../client-requests.ts';
import { type Cluster, kvScenario, largeScenario, leaderlessScenario, runScenarios } from '../cluster.ts';
import { runFollowerScenarios } from '../follower.ts';
import { forWrites } from '../node.ts';
import { type ClientRequest, describe } from '../sent-requests.ts';
import { similarNames } from '../similar-names.ts';
import { putsAroundSnapshot, tryAfterSnapshot } from './after-snapshot.ts';
import { getsAfter, longestValue, unusualKeys, unusualPuts, unusualValues } from './stored-keys.ts';

export const staleReads: MilestoneTest<KeyValue> = (stage) =>
  runScenarios(stage, forWrites, [
    allWell,
    leaderGone,
    neverHeard,
    afterACrash,
    leaderChanges,
    similarKeys,
    anyValue,
    { ...allWell, clocks: { n1: 0.9, n2: 1.1, n3: 0.7 } },
  ]) ??
  tryAfterSnapshot(stage, forWrites, putsAroundSnapshot, { confirmsWrites: false }) ??
  runFollowerScenarios(stage, forWrites, [{ large: getsAfter([...unusualPuts, ...unusualPuts]) }]);

type Found = Extract<Answer, { kind: 'read' }>;

/** The additional age in milliseconds that a follower's data may have, because messages take time. */
const slack = 20;

const allWell = kvScenario(3, (cluster) => {
  cluster.ask('n1', put('x', 'a'));
  cluster.passes(130);
  for (const node of cluster.sim.nodes) {
    const found = readsStale(cluster, node, 'a');
    knows(found, true);
    const most = node === 'n1' ? 0 : heartbeatInterval * 1.5 + slack;
    wasHeard(found, 0, most);
  }
});

/** Two of three nodes are stopped. The third one still replies, and reports that its data is getting older. */
const leaderGone = kvScenario(3, (cluster) => {
  cluster.ask('n1', put('x', 'a'));
  cluster.passes(100);
  cluster.sim.crash('n1');
  cluster.sim.crash('n2');
  cluster.loses(() => true);
  cluster.passes(40);
  wasHeard(readsStale(cluster, 'n3', 'a'), 40, 40 + heartbeatInterval + slack);
  cluster.passes(2000);
  const found = readsStale(cluster, 'n3', 'a');
  wasHeard(found, 2040, 2040 + heartbeatInterval + slack);
  knows(found, false);
  cluster.sleeps('n3');
  wasHeard(readsStale(cluster, 'n3', 'a'), 2040 + longSleep, 2040 + longSleep + heartbeatInterval + slack);
});

/** n3 has heard from the old leader but not from the new one, which was a follower until now. */
const leaderChanges = kvScenario(3, (cluster) => {
  cluster.passes(60);
  cluster.delays('AppendEntries');
  cluster.elects('n2');
  wasHeard(readsStale(cluster, 'n2', undefined), 0);
  knows(readsStale(cluster, 'n3', undefined), false);
});

/** The store must not change a key or a value, or confuse it with another one. */
const similarKeys = largeScenario(1, (cluster) => {
  for (const keys of [...similarNames, unusualKeys]) {
    for (const key of keys) cluster.ask('n1', put(key, key));
    cluster.passes(1);
    for (const key of keys) cluster.reads(cluster.ask('n1', get(key, 'stale')), key);
  }
});

const anyValue = largeScenario(1, (cluster) => {
  for (const value of [...unusualValues, ...similarNames.flat(), longestValue]) {
    cluster.ask('n1', put('x', value));
    cluster.passes(1);
    readsStale(cluster, 'n1', value);
  }
});

const neverHeard = leaderlessScenario(3, (cluster) => {
  cluster.passes(5);
  const found = readsStale(cluster, 'n2', undefined);
  knows(found, false);
  wasHeard(found, null);
});

/** A restarted node does not know when it last heard from a leader. */
const afterACrash = kvScenario(3, (cluster) => {
  cluster.ask('n1', put('x', 'a'));
  cluster.passes(100);
  cluster.sim.crash('n3');
  cluster.disconnects('n3');
  cluster.restarts('n3');
  cluster.passes(10);
  const found = readsStale(cluster, 'n3', undefined);
  knows(found, false);
  wasHeard(found, null);
});

/** Checks that a node replies to a stale read immediately, with this value. */
export function readsStale(cluster: Cluster, node: Address, value: string | undefined): ClientRequest {
  const asked = cluster.ask(node, get('x', 'stale'));
  cluster.answered(asked, 0);
  cluster.reads(asked, value);
  return asked;
}

/** Checks `knownLeader` and `lastContact` in a leader's reply to a read. */
export function checkLeaderFields(read: ClientRequest): void {
  knows(read, true);
  wasHeard(read, 0);
}

function knows(read: ClientRequest, expected: boolean): void {
  const found = (read.answers[0] as Found).knownLeader;
  check(found === expected, 'wrong-known-leader', { ...describe(read), field: 'knownLeader', found });
}

function wasHeard(read: ClientRequest, least: number | null, most = 0): void {
  const found = (read.answers[0] as Found).lastContact;
  const isRight = least === null ? found === null : found !== null && found >= least && found <= most;
  check(isRight, 'wrong-last-contact', { ...describe(read), field: 'lastContact', found, least, most });
}
